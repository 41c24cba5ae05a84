import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';
import { conditionOf, isReady } from './WorkloadSubject.ts';

/** Returns whether a rollout or a deletion may yet make room for a workload's next Pod. */
export function isMakingRoom(w: WorkloadSubject): boolean {
  // Without its kubelet, a Pod stays Terminating.
  const isStuck = ({ spec }: Pod): boolean =>
    w.evidence
      .nodes()
      .some(
        (node) => node.metadata?.name === spec?.nodeName && conditionOf(node, 'Ready', 'Unknown'),
      );
  if (w.allPods.some((pod) => pod.metadata?.deletionTimestamp && !isStuck(pod))) return true;
  return w.oldPods.length > 0 && w.pods.some((pod) => pod.spec?.nodeName && !isReady(pod));
}

/** Returns the reason with which the API server refuses the Pods that a workload lacks, or ''. */
export function refusalOf(w: WorkloadSubject): string {
  const [maker] = w.makers;
  if (!maker || w.lacking === 0 || isMakingRoom(w)) return '';
  const hasCondition = maker.kind?.startsWith('Replica');
  if (hasCondition && !conditionOf(maker, 'ReplicaFailure')) return '';
  const [failed] = w.evidence.events(maker, 'FailedCreate');
  const isLater = (pod: Pod): boolean =>
    (pod.metadata?.creationTimestamp ?? '') > (failed?.lastTimestamp ?? '');
  if (!hasCondition && w.pods.some(isLater)) return '';
  const { message = '' } = failed ?? conditionOf(maker, 'ReplicaFailure') ?? {};
  return message.replace(/^.*? is (?:forbidden|invalid): /s, '');
}
