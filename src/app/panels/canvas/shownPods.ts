import type { PodRow } from '../../../protocol/rows.ts';
import { isTroubled } from '../../base/graph/arrangePods.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { isSystem } from '../../base/stores/isSystem.ts';

/** Returns whether a Pod is drawn without Details: it is the user's, or it is in trouble. */
export function isAlwaysShown(pod: PodRow): boolean {
  return !isSystem(pod.namespace) || isTroubled(pod);
}

/**
 * Returns whether a Pod on a control-plane node is drawn. The cluster's own are not ready for a while
 * after each start, and a static Pod's failure shows on its component: neither moves the whole map.
 */
export function isGuest(pod: PodRow): boolean {
  const hasStation = pod.labels['tier'] === 'control-plane';
  return !isSystem(pod.namespace) || (pod.class === 'failed' && !hasStation);
}

/** Returns whether any control-plane node has a Pod to draw. */
export function hasGuests({ machines, nodes, podsOn, pods }: ClusterView): boolean {
  return machines.some(
    (name) => nodes[name]?.controlPlane && podsOn[name]?.some((uid) => isGuest(pods.get(uid)!)),
  );
}
