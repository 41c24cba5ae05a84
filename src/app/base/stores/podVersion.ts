import type { PodRow } from '../../../protocol/rows.ts';
import type { ClusterView } from './ClusterView.ts';

/** Returns whether a Pod is old or new while its workload has old Pods; else ''. */
export function podVersion(
  { owner, labels }: Pick<PodRow, 'owner' | 'labels'>,
  objects: ClusterView['objects'],
): 'old' | 'new' | '' {
  const direct = objects[owner];
  const isSet = direct?.kind === 'ReplicaSet';
  const workload = isSet ? objects[direct.owner] : direct;
  if (!workload?.old) return '';
  const own = isSet
    ? direct.revision
    : (labels['pod-template-generation'] ?? labels['controller-revision-hash']);
  return own === workload.revision ? 'new' : 'old';
}
