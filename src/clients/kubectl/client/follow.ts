import type { Kind } from '../../../engine/api/Kind.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../cli/Command.ts';
import { StatusError } from '../../../engine/kubectl/errors.ts';
import type { StatusBody } from '../../../engine/kubectl/errors.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';

const SECOND_US = 1_000_000;

/** One object by name. */
export interface ObjectPlace {
  readonly kind: Kind;
  readonly namespace: string;
  readonly name: string;
}

/**
 * Watches an object until `done` returns true for its state (undefined once it is gone) or
 * `timeoutUs` of virtual time pass. Returns whether it was done. Reads the object first, then
 * watches from there.
 * Models: client-go tools/watch UntilWithSync
 */
export async function follow(
  c: Invocation,
  at: ObjectPlace,
  timeoutUs: number,
  done: (o: KubeObject | undefined) => boolean,
): Promise<boolean> {
  const path = apiPath(at.kind, at.namespace);
  const fieldSelector = `metadata.name=${at.name}`;
  const deadline = c.client.transport.now() + timeoutUs;
  for (;;) {
    const list = (await c.client.ask({ method: 'GET', path, query: { fieldSelector } })) as {
      readonly metadata?: { readonly resourceVersion?: string };
      readonly items?: readonly KubeObject[] | null;
    };
    const [first] = list.items ?? [];
    if (done(first && typed(at.kind, first))) return true;
    const left = deadline - c.client.transport.now();
    if (left <= 0) return false;
    const resourceVersion = list.metadata?.resourceVersion ?? '0';
    const query = { fieldSelector, resourceVersion, watch: 'true', ...endsAfter(left) };
    const met = await watchUntil(c, { method: 'GET', path, query }, done);
    if (met) return true;
  }
}

/** Returns the query that makes the API server end the watch, in virtual time. */
function endsAfter(us: number): Readonly<Record<string, string>> {
  return us === Infinity ? {} : { timeoutSeconds: String(Math.ceil(us / SECOND_US)) };
}

/** Adds `apiVersion` and `kind`, which list items lack. */
function typed(k: Kind, o: KubeObject): KubeObject {
  const apiVersion = k.group === '' ? k.version : `${k.group}/${k.version}`;
  return { apiVersion, kind: k.kind, ...o };
}

async function watchUntil(
  c: Invocation,
  r: { readonly method: 'GET'; readonly path: string; readonly query: Record<string, string> },
  done: (o: KubeObject | undefined) => boolean,
): Promise<boolean> {
  let met = false;
  await c.client.watch(r, (e) => {
    if (e.type === 'ERROR') throw new StatusError(e.object as StatusBody);
    if (e.type === 'BOOKMARK') return false;
    met = done(e.type === 'DELETED' ? undefined : (e.object as KubeObject));
    return met;
  });
  return met;
}
