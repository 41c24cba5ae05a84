import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';

/** Returns `namespace/name` of the user's Pods, those without a node first. */
export function podsToExplain({ pods }: Pick<ClusterView, 'pods'>): readonly string[] {
  return [...pods.values()]
    .filter((pod) => !isSystem(pod.namespace))
    .sort((a, b) => Number(a.node !== '') - Number(b.node !== ''))
    .map((pod) => `${pod.namespace}/${pod.name}`);
}
