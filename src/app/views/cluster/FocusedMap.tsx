import { type PropsWithChildren, useMemo } from 'react';
import { parseKey } from '../../../protocol/keys.ts';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import { pin } from '../../base/kit/pinnable.ts';
import { Pinned } from '../../base/picture/Pinned.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { userOf } from '../../panels/canvas/localDisks.ts';
import { FoldsOtherPods } from '../../panels/canvas/SubjectPods.ts';

/** Returns whether a Pod is named by a focus: through its workload, or through the node that runs it. */
export function isInFocus(pod: PodRow, focus: readonly string[]): boolean {
  return focus.some((key) =>
    key === `Node/${pod.node}`
      ? !pod.hasEnded
      : parseKey(key).fullName === `${pod.namespace}/${pod.workload}`,
  );
}

/** Leaves out other workloads' disks and waiting Pods. Their Pods on nodes stay, because the meters count them. */
function narrowed(cluster: ClusterView, focus: readonly string[]): ClusterView {
  const own = [...cluster.pods.values()].filter((pod) => isInFocus(pod, focus));
  const waiting = own.flatMap(({ node, uid }) => (node === '' ? uid : []));
  const isKept = (row: ObjectRow): boolean => !row.disk || userOf(row, own) !== undefined;
  const objects = Object.entries(cluster.objects).filter(([, row]) => isKept(row));
  return {
    ...cluster,
    podsOn: { ...cluster.podsOn, '': waiting },
    objects: Object.fromEntries(objects),
  };
}

const pinsOf = (cluster: ClusterView) => [pin(useCluster, cluster)];

/** Makes a map draw only the Pods in focus, and count the others. Without a focus, it changes nothing. */
export function FocusedMap({
  focus,
  children,
}: PropsWithChildren<{ focus: readonly string[] | undefined }>) {
  const cluster = useCluster();
  const pins = useMemo(() => (focus ? pinsOf(narrowed(cluster, focus)) : []), [cluster, focus]);
  return (
    <Pinned pins={pins}>
      <FoldsOtherPods value={focus !== undefined}>{children}</FoldsOtherPods>
    </Pinned>
  );
}
