import type { Stored } from './ObjectSource.ts';
import type { StoredObjects } from './StoredObjects.ts';

type Objects = Pick<StoredObjects, 'get'>;

/** Returns the controller of an object. One that does not exist has only kind, name and uid. */
function controllerOf(objects: Objects, o: Stored): Stored | undefined {
  const { namespace = '', ownerReferences, labels } = o.metadata ?? {};
  const { kind, name = '', uid = '' } = ownerReferences?.find((r) => r.controller) ?? {};
  if (kind === undefined || kind === 'Node') return undefined;
  const owner = objects.get(`${kind}/${namespace}/${name}`);
  if (owner) return owner;
  // The Pods of a deleted Deployment outlive their ReplicaSet.
  const hash = `-${labels?.['pod-template-hash']}`;
  if (kind !== 'ReplicaSet' || !name.endsWith(hash)) {
    return { kind, metadata: { namespace, name, uid } };
  }
  const metadata = { namespace, name: name.slice(0, -hash.length), uid };
  return (
    objects.get(`Deployment/${namespace}/${metadata.name}`) ?? { kind: 'Deployment', metadata }
  );
}

/**
 * Returns the workload of a Pod, a ReplicaSet or a Job: its topmost controller, or itself. An
 * operator's object counts only if it controls Pods or ReplicaSets directly.
 */
export function workloadOf(objects: Objects, o: Stored): Stored {
  let top = o;
  for (const kind of ['Pod', 'ReplicaSet', 'Job']) {
    const owner = top.kind === kind ? controllerOf(objects, top) : undefined;
    if (owner && (kind !== 'Job' || owner.kind === 'CronJob')) top = owner;
  }
  return top;
}

/** Returns the name of an object's workload, from which every view takes its letter and colour. */
export function workloadName(objects: StoredObjects, object: Stored): string {
  return workloadOf(objects, object).metadata?.name ?? '';
}
