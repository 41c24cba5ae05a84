import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { ProxyClient } from '../ProxyClient.ts';
import { params } from '../query.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { badRequest, failure, notFound, notModelled } from '../status.ts';
import type { Environment } from '../Task.ts';

/** A port of a Pod. */
interface Target {
  readonly pod: Pod;
  readonly port: number;
}

function unavailable(message: string): ApiResponse {
  return failure(503, 'ServiceUnavailable', message);
}

/** Chooses a ready endpoint. Models: registry/core/service/storage ResourceLocation */
export function serviceTarget(
  service: Service,
  port: string,
  id: string,
  env: Environment,
): Target | ApiResponse {
  const { namespace = '', name } = service.metadata ?? {};
  const numbered = service.spec?.ports?.find((p) => String(p.port) === port);
  if (/^\d+$/.test(port) && !numbered) {
    return unavailable(`no service port ${port} found for service "${name}"`);
  }
  const portName = numbered ? (numbered.name ?? '') : port;
  const all: readonly EndpointSlice[] = env.list('endpointslices', namespace);
  const slices = all.filter((s) => s.metadata?.labels?.['kubernetes.io/service-name'] === name);
  const hasAny = slices.some((slice) => slice.endpoints?.length);
  const targets = slices.flatMap((slice) => {
    const number = slice.ports?.find((p) => (p.name ?? '') === portName)?.port;
    if (!number) return [];
    return (slice.endpoints ?? []).flatMap((e) => {
      const pod = env.get('pods', namespace, e.targetRef?.name ?? '');
      return pod && e.conditions?.ready !== false ? [{ pod, port: number }] : [];
    });
  });
  if (targets.length === 0)
    return unavailable(`no endpoints available for service "${hasAny ? id : name}"`);
  return targets[env.prng.int(targets.length)]!;
}

/** Resolves a name of the form `[scheme:]name[:port]`. */
function proxyTarget(c: RequestContext, env: Environment): Target | ApiResponse {
  const { name: id, namespace } = c.info;
  const [, scheme, name, port = ''] = /^(?:(https?|):(?=.*:))?([^:]+)(?::([^:]*))?$/.exec(id) ?? [];
  if (name === undefined) return badRequest(`invalid ${c.kind.kind.toLowerCase()} request "${id}"`);
  const found = env.get(c.kind.resource, namespace, name);
  if (!found) return notFound(c.kind, name);
  if (c.kind.kind === 'Node') return notModelled('nodes/proxy');
  if (c.kind.kind === 'Service') return serviceTarget(found, port, id, env);
  const pod: Pod = found;
  if (!/^\d*$/.test(port) || Number(port) > 65_535) {
    const error = /\D/.test(port)
      ? `lookup tcp/${port}: unknown port`
      : `address ${port}: invalid port`;
    return unavailable(`error trying to reach service: dial tcp: ${error}`);
  }
  const first = pod.spec?.containers?.flatMap((x) => x.ports ?? [])[0]?.containerPort;
  return { pod, port: Number(port) || (first ?? (scheme === 'https' ? 443 : 80)) };
}

function searchOf(request: ApiRequest): string {
  const pairs = Object.keys(request.query ?? {}).flatMap((key) =>
    params(request, key).map((value) => [key, value].map(encodeURIComponent).join('=')),
  );
  return pairs.length > 0 ? `?${pairs.join('&')}` : '';
}

/** Returns the headers that are passed on, in their usual spelling. Credentials are not among them. */
function passedHeaders({ headers, path }: ApiRequest): Record<string, string> {
  const all = Object.entries({ 'user-agent': '', ...headers, 'x-forwarded-uri': path });
  return Object.fromEntries(
    all
      .filter(([name]) => !/^(?:authorization$|impersonate-)/.test(name))
      .map(([name, value]) => [name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase()), value]),
  );
}

/**
 * Serves `pods/proxy` and `services/proxy`. Returns undefined when the Pod responds later.
 * Models: registry/core/pod/strategy.go ResourceLocation, apimachinery pkg/util/proxy
 */
export function proxy(
  c: RequestContext,
  env: Environment,
  client: ProxyClient,
): ApiResponse | undefined {
  const target = proxyTarget(c, env);
  if ('code' in target) return target;
  const ip = target.pod.status?.podIP;
  if (!ip) return badRequest('address not allowed');
  const { request, call } = c;
  const { method, body } = request;
  // /api/v1/namespaces/NAMESPACE/RESOURCE/NAME/proxy
  const prefix = request.path.split('/', 8).join('/');
  const search = searchOf(request);
  if (request.path === prefix && (method === 'GET' || method === 'HEAD'))
    return { code: 301, headers: { Location: `${prefix}/${search}` }, body: '' };
  const path = (request.path.slice(prefix.length) || '/') + search;
  const http = {
    ip,
    port: target.port,
    tls: /^https:.*:/.test(c.info.name),
    method,
    path,
    headers: passedHeaders(request),
    ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  };
  return client.send({ call, http, prefix });
}
