import type { ClusterView } from './ClusterView.ts';
import { keyOfRow } from './keyOfRow.ts';

/** Returns the selection id for a key, or '' while the thing does not exist. */
export function selectionOfKey(key: string, cluster: ClusterView): string {
  const { components, nodes, pods, objects } = cluster;
  if (components[key]) return key;
  if (key.startsWith('Node/')) return nodes[key.slice(5)] ? key : '';
  const pod = [...pods.values()].find((p) => keyOfRow('Pod', p) === key);
  if (pod) return pod.uid;
  return Object.values(objects).find((o) => keyOfRow(o.kind, o) === key)?.uid ?? '';
}

/** Generated names differ between versions, so `Pod/default/web` also finds `web-6d4b7-x2k9p`. */
export function findSelection(key: string, cluster: ClusterView): string {
  const generated = [...cluster.pods.values()].find((p) =>
    keyOfRow('Pod', p).startsWith(`${key}-`),
  );
  return selectionOfKey(key, cluster) || (generated?.uid ?? '');
}
