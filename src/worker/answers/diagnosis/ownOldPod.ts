import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import type { FieldPath, Worded } from '../../../protocol/problems.ts';
import { setField } from './actions.ts';
import type { Fault } from './Rule.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';
import { isReady } from './WorkloadSubject.ts';

/** Returns whether a rollout has all its replicas, and will remove an old Pod only after it has added a new one. */
export function waitsForSurge(w: WorkloadSubject): boolean {
  if (!w.replacesPods || w.oldPods.length === 0) return false;
  return w.oldPods.length + w.pods.filter(isReady).length >= rolloutOf(w.object).wanted;
}

export function strategyField({ kind }: WorkloadSubject): FieldPath {
  return ['spec', kind === 'Deployment' ? 'strategy' : 'updateStrategy'];
}

/** Returns the fault of such a rollout if the old Pod is in the way. `why` says how. */
export function blockedRollout(
  w: WorkloadSubject,
  why: Worded,
): Pick<Fault, 'field' | 'says' | 'action'> {
  const field = strategyField(w);
  const button = { en: 'Stop the old Pod first', ko: '이전 Pod부터 종료하기' };
  return {
    field,
    says: {
      en: `**The rollout is blocked by its own old Pod,** which ${why.en}. Set \`maxSurge: 0\` and \`maxUnavailable: 1\`.`,
      ko: `**롤아웃이 자신의 이전 Pod에 막혀 있습니다.** 이전 Pod가 ${why.ko}. \`maxSurge: 0\`, \`maxUnavailable: 1\`로 설정하세요.`,
    },
    action: setField(button, w.key, [...field, 'rollingUpdate'], {
      maxSurge: 0,
      maxUnavailable: 1,
    }),
  };
}
