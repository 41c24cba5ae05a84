import type { PodRow } from '../../../../protocol/rows.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import type { Verdict } from '../../../base/stores/editorStore.ts';

/** Returns the Pods that an Apply made, itself or through its workloads. */
export function podsOf(verdicts: readonly Verdict[], cluster: ClusterView): readonly PodRow[] {
  const keys = new Set(verdicts.flatMap((v) => v.object ?? []));
  if (keys.size === 0) return [];
  const isApplied = (kind: string, row: Pick<PodRow, 'namespace' | 'name'>): boolean =>
    keys.has(`${kind}/${row.namespace}/${row.name}`);
  return [...cluster.pods.values()].filter((pod) => {
    const owner = cluster.objects[pod.owner];
    const owners = [owner, cluster.objects[owner?.owner ?? '']];
    return isApplied('Pod', pod) || owners.some((o) => o && isApplied(o.kind, o));
  });
}

/** Returns whether a container of a Pod has ended at least once. */
export function hasEnded(pod: PodRow): boolean {
  return pod.restarts > 0 || pod.status === 'Completed';
}
