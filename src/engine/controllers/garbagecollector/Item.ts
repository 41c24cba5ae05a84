import type { KubeObject } from '../../api/meta/ObjectMeta.ts';

/** Finalizers that select how dependents are handled. */
export const FOREGROUND = 'foregroundDeletion';
export const ORPHAN = 'orphan';

/** One object of the graph. */
export interface Item {
  /** With its group and version: `apps/v1/deployments`, `v1/pods`. */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

/** Returns the queue key of an item. */
export function keyOfItem(i: Item): string {
  return `${i.resource} ${i.namespace} ${i.name} ${i.uid}`;
}

/** Returns the item of a queue key. */
export function itemOf(key: string): Item {
  const [resource = '', namespace = '', ...name] = key.split(' ');
  const uid = name.pop()!;
  return { resource, namespace, name: name.join(' '), uid };
}

/** Returns the item of an object. */
export function itemOfObject(resource: string, o: KubeObject): Item {
  const { namespace = '', name = '', uid = '' } = o.metadata ?? {};
  return { resource, namespace, name, uid };
}

/** Returns the path of an item in the API. */
export function pathOfItem({ resource, namespace, name }: Item): string {
  const root = resource.startsWith('v1/') ? 'api' : 'apis';
  const slash = resource.lastIndexOf('/');
  const scope = namespace === '' ? '' : `/namespaces/${namespace}`;
  return `/${root}/${resource.slice(0, slash)}${scope}${resource.slice(slash)}/${name}`;
}

/** Whether a deletion waits for the object's dependents. */
export function deletesDependents(o: KubeObject): boolean {
  const m = o.metadata;
  return m?.deletionTimestamp !== undefined && (m.finalizers?.includes(FOREGROUND) ?? false);
}

/** Whether a deletion waits until the object's dependents are orphaned. */
export function orphansDependents(o: KubeObject): boolean {
  const m = o.metadata;
  return m?.deletionTimestamp !== undefined && (m.finalizers?.includes(ORPHAN) ?? false);
}
