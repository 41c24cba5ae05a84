import type { Node } from '../../../../engine/api/core/node/fields.ts';
import { selects } from '../../../../engine/api/helpers/labelSelector.ts';
import type { Rule } from '../Rule.ts';
import { timeOf } from '../times.ts';
import { counted } from '../wording.ts';
import { isReady, workloadSubjects } from '../WorkloadSubject.ts';

/** A drain waits for each replacement. After this long it is taken as stuck. */
const REPLACED_S = 60;

export const budgetBlocksDrain: Rule<'budget'> = {
  id: 'budget-blocks-drain',
  of: 'budget',
  tone: 'amber',
  find({ object: { spec = {}, status = {} }, evidence, name, namespace }) {
    const {
      disruptionsAllowed = 0,
      currentHealthy = 0,
      desiredHealthy = 0,
      expectedPods = 0,
    } = status;
    const since = status.conditions?.find(
      (c) => c.type === 'DisruptionAllowed',
    )?.lastTransitionTime;
    if (disruptionsAllowed > 0 || since === undefined) return [];
    const cordoned = new Set(
      evidence.list<Node>('Node').flatMap((n) => (n.spec?.unschedulable ? [n.metadata?.name] : [])),
    );
    if (cordoned.size === 0) return [];
    if (expectedPods > desiredHealthy && !evidence.hasPassed(timeOf(since), REPLACED_S)) return [];
    const held = workloadSubjects(evidence, namespace)
      .filter((w) => w.kind !== 'DaemonSet')
      .flatMap((w) => w.allPods.map((pod) => ({ pod, at: w.key })))
      .filter(({ pod }) => cordoned.has(pod.spec?.nodeName) && !pod.metadata?.deletionTimestamp)
      .filter(({ pod }) => isReady(pod) && selects(spec.selector, pod.metadata?.labels));
    if (!held[0]) return [];
    const node = held[0].pod.spec!.nodeName!;
    const says = {
      en: `**The disruption budget ${name} blocks evictions from the cordoned node ${node}.** The budget requires ${counted(desiredHealthy, 'ready Pod')} and has ${currentHealthy}.`,
      ko: `**PodDisruptionBudget ${name} 때문에 cordon한 ${node}에서 Pod를 축출할 수 없습니다.** 준비된 Pod가 ${desiredHealthy}개 필요한데 ${currentHealthy}개 있습니다.`,
    };
    const field = ['spec', spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable'];
    return [{ field, says, at: held[0].at, pods: held.map((h) => h.pod), breaks: [] }];
  },
};
