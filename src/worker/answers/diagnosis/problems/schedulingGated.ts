import { listed } from '../listed.ts';
import type { Rule } from '../Rule.ts';
import { timeOf } from '../times.ts';
import { code } from '../wording.ts';

/** A controller that adds a gate often removes it within seconds. */
const WAITED_SECONDS = 10;

/** A Pod keeps its `schedulingGates`, so the scheduler does not try it. */
export const schedulingGated: Rule<'workload'> = {
  id: 'scheduling-gated',
  of: 'workload',
  tone: 'amber',
  find(w) {
    const pods = w.pods.filter(({ spec }) => spec?.schedulingGates?.length);
    const [pod] = pods;
    if (!pod || !w.evidence.hasPassed(timeOf(pod.metadata?.creationTimestamp), WAITED_SECONDS))
      return [];
    const gates = pod.spec!.schedulingGates!.map(({ name = '' }) => code(name));
    const { en, ko } = listed(gates);
    const [noun, it] = gates.length === 1 ? ['gate', 'it'] : ['gates', 'them'];
    const says = {
      en: `**This Pod waits for the scheduling ${noun} ${en}.** The scheduler tries no node until you or a controller remove ${it}.`,
      ko: `**이 Pod는 스케줄링 게이트 ${ko} 때문에 기다리고 있습니다.** 사용자나 컨트롤러가 게이트를 없앨 때까지 스케줄러는 노드를 찾지 않습니다.`,
    };
    return [{ field: [...w.field, 'schedulingGates'], says, pods }];
  },
};
