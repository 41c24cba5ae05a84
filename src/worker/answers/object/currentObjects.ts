import { isWorkload, templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import type { ObjectSource, Stored } from '../../read/ObjectSource.ts';
import { objectKey, StoredObjects } from '../../read/StoredObjects.ts';
import { workloadOf } from '../../read/workloadOf.ts';

/** Returns the objects that exist for these keys, by key. */
export function currentObjects(
  source: ObjectSource,
  keys: readonly string[],
): Readonly<Record<string, Stored | undefined>> {
  const objects = new StoredObjects(source);
  return Object.fromEntries(keys.map((key) => [key, objects.get(key)]));
}

const PER_KIND_MAX = 200;

/** Returns the first objects of some kinds. A workload represents its ReplicaSets, Jobs and Pods. */
export function objectsOfKinds(
  source: ObjectSource,
  q: { readonly kinds: readonly string[]; readonly namespace: string },
): readonly Stored[] {
  const objects = new StoredObjects(source);
  return objects.kinds
    .filter(({ kind }) => q.kinds.includes(kind))
    .flatMap(({ resource }) => objects.list(resource, q.namespace, PER_KIND_MAX))
    .filter((object) => !templateOf(object) || isWorkload(object));
}

/** Follows a Pod's owner references, and returns the key of its workload. Without one, that is its own key. */
export function workloadKey(source: ObjectSource, key: string): string {
  const objects = new StoredObjects(source);
  const pod = objects.get(key);
  return pod ? objectKey(workloadOf(objects, pod)) : key;
}
