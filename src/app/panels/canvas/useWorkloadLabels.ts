import type { WorkloadLabels } from '../../base/graph/WorkloadLabel.ts';
import { labelWorkloads } from '../../base/stores/labelWorkloads.ts';
import { useCluster, useShownCluster } from '../../base/stores/clusterStore.ts';
import type { PodTable } from '../../base/stores/PodTable.ts';

const NONE: WorkloadLabels = new Map();

/** The latest labels of each mirror. */
const known = new WeakMap<object, { pods: PodTable; labels: WorkloadLabels }>();

/** Returns the labels for the Pods of a mirror. They keep their identity while its workloads stay. */
export function labelsIn(mirror: object, pods: PodTable): WorkloadLabels {
  const last = known.get(mirror);
  if (last?.pods === pods) return last.labels;
  const labels = labelWorkloads(pods.values(), last?.labels);
  known.set(mirror, { pods, labels });
  return labels;
}

/** Returns the labels of the whole cluster's workloads, so that they are the same on every node. */
export function useWorkloadLabels(isNeeded: boolean): WorkloadLabels {
  const mirror = useShownCluster();
  return useCluster(({ pods }) => (isNeeded ? labelsIn(mirror, pods) : NONE));
}
