import { apiPath } from '../../../../engine/api/apiPath.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { withIntegers } from '../../../../engine/go/template/templateValues.ts';
import type { Client } from '../../../kubectl/client/Client.ts';
import { hasReason } from '../../../../engine/kubectl/errors.ts';
import { listAt } from '../../../kubectl/print/read.ts';
import { everyKind, knownKind } from '../../../kubectl/resources/customKinds.ts';
import { apiVersionOf } from '../../../../engine/api/Kind.ts';
import type { Target } from './render.ts';

const ROUNDS_MAX = 20;

type Question = Parameters<NonNullable<Target['lookup']>>;

async function ask(
  client: Client,
  [apiVersion, name, namespace, object]: Question,
): Promise<unknown> {
  const kind = knownKind(apiVersion, name);
  if (!kind) {
    const why = everyKind().some((k) => apiVersionOf(k) === apiVersion)
      ? 'not modelled: lookup of the unknown kind ' + name
      : `unable to get apiresource from unstructured: ${apiVersion.replace(/^[^/]*$/, '/$&')}, Kind=${name}: the server could not find the requested resource`;
    throw new Error(why);
  }
  const place = kind.namespaced ? namespace : '';
  try {
    if (object !== '') return await client.get(kind, place, object);
    const list = (await client.ask({ method: 'GET', path: apiPath(kind, place) })) as Dict;
    return {
      ...list,
      items: listAt(list, 'items').map((item) => ({ apiVersion, kind: name, ...item })),
    };
  } catch (error) {
    if (hasReason(error, 'NotFound')) return {};
    throw error;
  }
}

/**
 * Gives templates, which cannot wait, a `lookup` into the cluster. A run notes what it asks for and
 * finds nothing; it is repeated with the answers until it asks for nothing new.
 */
export async function withLookups<T>(
  client: Client,
  run: (lookup: NonNullable<Target['lookup']>) => T,
): Promise<T> {
  const answers = new Map<string, unknown>();
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const open = new Map<string, Question>();
    try {
      const result = run((...question) => {
        const key = JSON.stringify(question);
        const answer = answers.get(key);
        if (answer instanceof Error) throw answer;
        if (!answer) open.set(key, question);
        return withIntegers(answer ?? {}) as Dict;
      });
      if (open.size === 0) return result;
    } catch (error) {
      if (open.size === 0) throw error;
    }
    for (const [key, question] of open)
      answers.set(key, await ask(client, question).catch((error: unknown) => error));
  }
  throw new Error(`not modelled: more than ${ROUNDS_MAX} lookups that depend on each other`);
}
