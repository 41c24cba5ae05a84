import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { rollBack, showPod } from '../actions.ts';
import { needs } from '../calls.ts';
import { lacksModel } from '../endings.ts';
import { unreadyContainers } from '../probes.ts';
import type { Fault, Rule } from '../Rule.ts';
import { timeOf } from '../times.ts';
import { counted, followedBy } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf, isReady } from '../WorkloadSubject.ts';

/** Seconds after which a Pod that is not ready is no longer taken to be starting. */
const START_S = 60;

function brokenOldPod(w: WorkloadSubject): Pod | undefined {
  return w
    .containersIn(w.oldPods)
    .find(({ status: { state, restartCount = 0, ready } }) =>
      state?.waiting ? /BackOff|Err/.test(state.waiting.reason ?? '') : !ready && restartCount > 1,
    )?.pod;
}

/** Says how to get rid of a Pod that its workload does not replace. */
function wayOut(w: WorkloadSubject, { metadata }: Pod): Worded {
  if (w.object.spec?.paused)
    return { en: 'Resume the paused rollout.', ko: '일시 중지된 롤아웃을 재개하세요.' };
  const job = w.isJob && metadata?.ownerReferences?.[0]?.name;
  return job
    ? { en: `Delete its Job, ${job}.`, ko: `그 Pod의 Job ${job}[을/를] 삭제하세요.` }
    : { en: 'Delete the Pod to get a new one.', ko: '그 Pod를 삭제하면 새 Pod가 만들어집니다.' };
}

/** The template has been edited, so what is wrong with a Pod may no longer be in it. */
function keepsOldPod(w: WorkloadSubject): readonly Fault[] {
  const isLate = (pod: Pod): boolean =>
    !isReady(pod) && w.evidence.hasPassed(timeOf(pod.metadata?.creationTimestamp), START_S);
  const pod = brokenOldPod(w) ?? w.oldPods.find(isLate);
  if (!pod || lacksModel(w.evidence, pod)) return [];
  const name = pod.metadata?.name;
  const lead = {
    en: `**The Pod ${name} is not ready, and still has an earlier template of ${w.name}.**`,
    ko: `**준비되지 않은 Pod ${name}[은/는] 아직 ${w.name}의 이전 템플릿을 사용합니다.**`,
  };
  const says = followedBy(lead, wayOut(w, pod));
  return [{ field: w.field.slice(0, -1), says, pods: [pod], action: showPod(pod) }];
}

/** A StatefulSet with `OrderedReady` waits for a broken Pod, also after its template is mended. */
function waitsForOldPod(w: WorkloadSubject): readonly Fault[] {
  const { podManagementPolicy } = w.object.spec ?? {};
  if (w.kind !== 'StatefulSet' || podManagementPolicy === 'Parallel') return [];
  const broken = brokenOldPod(w);
  if (!broken) return [];
  const name = broken.metadata?.name;
  const says = {
    en: `**The rollout is waiting for the old Pod ${name},** which is not ready. Delete that Pod.`,
    ko: `**롤아웃이 준비되지 않은 이전 Pod ${name}[을/를] 기다립니다.** 그 Pod를 삭제하세요.`,
  };
  return [{ field: ['spec', 'template'], says, pods: [broken], action: showPod(broken) }];
}

/** The condition outlasts a change of the template, and says nothing about Pods created after it. */
function missedDeadline(w: WorkloadSubject, { metadata }: Pod): boolean {
  const { reason, lastUpdateTime } = conditionOf(w.object, 'Progressing', 'False') ?? {};
  const isNewer = lastUpdateTime && (metadata?.creationTimestamp ?? '') >= lastUpdateTime;
  return reason === 'ProgressDeadlineExceeded' && !isNewer;
}

export const rolloutStuck: Rule<'workload'> = {
  id: 'rollout-stuck',
  of: 'workload',
  tone: 'amber',
  find(w) {
    const n = w.oldPods.filter(isReady).length;
    const [unready] = n > 0 ? unreadyContainers(w) : [];
    const pods = w.pods.filter((pod) => !isReady(pod) && !lacksModel(w.evidence, pod));
    if (!unready && !pods.some((pod) => missedDeadline(w, pod)))
      return w.keepsPods ? keepsOldPod(w) : waitsForOldPod(w);
    const why = unready
      ? { en: `: ${unready.failure.en}`, ko: ` ${unready.failure.ko}합니다.` }
      : { en: '', ko: '' };
    const says = {
      en: `**The new Pod is not ready**${why.en}${n > 0 ? `. ${counted(n, 'old Pod')} ${n > 1 ? 'are' : 'is'} still serving` : ''}.`,
      ko: `**새 Pod가 준비되지 않습니다.**${why.ko}${n > 0 ? ` 이전 Pod ${n}개가 계속 응답합니다.` : ''}`,
    };
    const field = unready ? [...unready.field, 'readinessProbe'] : ['spec', 'template'];
    const action = n > 0 && w.replacesPods ? rollBack(w.key) : showPod(pods[0] ?? unready!.pod);
    const dependsOn = unready?.dependsOn ?? [w.key, ...needs(w)];
    return [{ field, says, pods, action, identity: w.key, dependsOn }];
  },
};
