import { apiPath } from '../../../api/apiPath.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import { ConnectionError, KubectlError, StatusError } from '../../../kubectl/errors.ts';
import type { KubeRequest } from '../../../kubectl/KubeRequest.ts';
import type { Found, Target, Targets } from '../../../kubectl/targets.ts';
import { blameNamespace, selectorQuery, typedItems } from '../../../kubectl/targets.ts';
import type { InClusterCall } from './InClusterCall.ts';

/** Runs `act` for each item, also after one has failed, and returns the failures. */
export function failuresOf<T>(items: readonly T[], act: (item: T) => void): readonly Error[] {
  return items.flatMap((item) => {
    try {
      act(item);
      return [];
    } catch (error) {
      const isOwn = error instanceof StatusError || error instanceof KubectlError;
      if (!isOwn || error instanceof ConnectionError) throw error;
      return [error];
    }
  });
}

/** Reads the object of a target, or its whole collection at once. */
export function readTarget(
  call: InClusterCall,
  target: Target,
  { headers, query }: Pick<KubeRequest, 'headers' | 'query'> = {},
): KubeObject {
  const { kind, namespace, name } = target;
  const path = apiPath(kind, namespace, name, call.flags.text('subresource'));
  const all = { ...(name === '' && selectorQuery(call)), ...query };
  try {
    return call.ask({ method: 'GET', path, query: all, ...(headers && { headers }) }) as KubeObject;
  } catch (error) {
    return call.perform(blameNamespace(target, error));
  }
}

/** Returns the objects of a target. */
export function objectsOf(call: InClusterCall, target: Target): readonly KubeObject[] {
  if (target.info && call.flags.bool('local')) return [target.info.object];
  const body = readTarget(call, target);
  return target.name === '' ? typedItems(body, target.kind) : [body];
}

/** Reads every target, going on after failures. */
export function readAll(call: InClusterCall, t: Targets) {
  const found: Found[] = [];
  const failures = failuresOf(t.targets, (target) =>
    found.push(...objectsOf(call, target).map((object) => ({ kind: target.kind, object }))),
  );
  return { found, errors: [...t.errors, ...failures] };
}
