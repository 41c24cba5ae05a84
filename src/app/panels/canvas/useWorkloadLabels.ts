import type { WorkloadLabels } from '../../base/graph/WorkloadLabel.ts';
import { labelWorkloads } from '../../base/stores/labelWorkloads.ts';
import type { ClusterView } from '../../base/stores/clusterStore.ts';
import { useCluster, useShownCluster } from '../../base/stores/clusterStore.ts';

const NONE: WorkloadLabels = new Map();

/** The latest labels of each mirror. `podsOn` is replaced only when Pods come, move or go. */
const known = new WeakMap<object, Pick<ClusterView, 'podsOn'> & { labels: WorkloadLabels }>();

/** Returns the labels of the whole cluster's workloads, so that they are the same on every node. */
export function useWorkloadLabels(isNeeded: boolean): WorkloadLabels {
  const mirror = useShownCluster();
  return useCluster(({ pods, podsOn }) => {
    if (!isNeeded) return NONE;
    const last = known.get(mirror);
    if (last?.podsOn === podsOn) return last.labels;
    const labels = labelWorkloads(pods.values(), last?.labels);
    known.set(mirror, { podsOn, labels });
    return labels;
  });
}
