import { apiPath } from '../../engine/api/apiPath.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { isMap } from '../../engine/go/json/jsonValue.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { KubeRequest, KubeResponse } from '../../engine/kubectl/KubeRequest.ts';
import type { Info } from '../../engine/kubectl/manifest/readObjects.ts';

function fieldsOfValue(value: unknown, path: string): readonly string[] {
  if (Array.isArray(value)) return [path, ...value.flatMap((item) => fieldsOfValue(item, path))];
  if (!isMap(value)) return [path, `${path}=${String(value)}`];
  const entries = Object.entries(value);
  return [path, ...entries.flatMap(([name, inner]) => fieldsOfValue(inner, `${path}/${name}`))];
}

/** Returns an operation of a JSON patch as nested maps, without its list indexes. */
function nested({ path = '', value }: { path?: string; value?: unknown }): unknown {
  return path
    .split('/')
    .filter((step) => !/^(?:\d*|-)$/.test(step))
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduceRight((inner, name) => ({ [name]: inner }), value);
}

/** Collects which fields of which objects a solution writes, whichever commands it uses. */
export class SolutionWrites {
  /** By the API path of the object. */
  readonly #fields = new Map<string, ReadonlySet<string>>();

  /** Returns a transport whose successful writes are recorded. */
  watching(transport: Transport): Transport {
    return {
      ...transport,
      request: async (request) => {
        const response = await transport.request(request);
        this.#record(request, response);
        return response;
      },
    };
  }

  #record({ method, path, query, body }: KubeRequest, response: KubeResponse): void {
    if (method === 'GET' || method === 'DELETE' || query?.['dryRun'] || response.code >= 300)
      return;
    const name = (response.body as KubeObject | undefined)?.metadata?.name;
    const object =
      method === 'POST' ? `${path}/${name}` : path.replace(`/${name}/scale`, `/${name}`);
    const fields = fieldsOfValue(Array.isArray(body) ? body.map(nested) : body, '');
    this.#fields.set(object, new Set([...(this.#fields.get(object) ?? []), ...fields]));
  }

  /** Returns the written fields of an object as `clusterEdits` takes them, or undefined if it was left alone. */
  fieldsOf({ kind, namespace, name }: Info): ReadonlySet<string> | undefined {
    return this.#fields.get(apiPath(kind, namespace, name));
  }
}
