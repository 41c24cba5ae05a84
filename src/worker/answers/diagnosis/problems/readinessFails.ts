import { GO_TO_PROBE } from '../actions.ts';
import { unreadyContainers } from '../probes.ts';
import type { Fault, Rule } from '../Rule.ts';
import { timeOf } from '../times.ts';
import { code } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf, isReady } from '../WorkloadSubject.ts';

/** The seconds that the controller of a readiness gate gets. A real one may wait for a load balancer. */
const GATE_S = 30;
const REAL_GATE_S = 300;

function closedGates(w: WorkloadSubject): readonly Fault[] {
  return (w.spec.readinessGates ?? []).flatMap(({ conditionType = '' }, i) => {
    const patience = w.evidence.isReal ? REAL_GATE_S : GATE_S;
    const pods = w.pods.filter((pod) => {
      const since = conditionOf(pod, 'ContainersReady')?.lastTransitionTime;
      return (
        since && !conditionOf(pod, conditionType) && w.evidence.hasPassed(timeOf(since), patience)
      );
    });
    const says = {
      en: `**The readiness gate ${code(conditionType)} keeps the Pods of ${w.name} unready.** No controller has set that condition to \`True\`.`,
      ko: `**준비성 게이트 ${code(conditionType)} 때문에 ${w.name}의 Pod가 준비되지 않습니다.** 이 컨디션을 \`True\`로 바꾼 컨트롤러가 없습니다.`,
    };
    return pods[0] ? { field: [...w.field, 'readinessGates', i], pods, says } : [];
  });
}

/** During a rollout `rolloutStuck` reports the same fault. */
export const readinessFails: Rule<'workload'> = {
  id: 'readiness-fails',
  of: 'workload',
  tone: 'amber',
  find: (w) => [
    ...closedGates(w),
    ...(w.oldPods.some(isReady) ? [] : unreadyContainers(w)).map(
      ({ field, pod, failure, dependsOn }) => ({
        field: [...field, 'readinessProbe'],
        pods: [pod],
        says: {
          en: `**The probe ${failure.en},** and unready Pods get no new connections.`,
          ko: `**프로브 ${failure.ko}합니다.** 준비되지 않은 Pod는 새 연결을 받지 못합니다.`,
        },
        action: GO_TO_PROBE,
        dependsOn,
      }),
    ),
  ],
};
