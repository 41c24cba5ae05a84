import { readCluster } from './clusterStore.ts';
import { keyOfRow } from './keyOfRow.ts';

/** Returns a selection's key: `Pod/default/web`, `Node/worker-1`, `cp-1/etcd`; '' for nothing. */
export function keyOfSelection(id: string): string {
  const { pods, objects } = readCluster();
  const pod = pods.get(id);
  if (pod) return keyOfRow('Pod', pod);
  const object = objects[id];
  return object ? keyOfRow(object.kind, object) : id;
}
