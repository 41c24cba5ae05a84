import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { ForkSource } from '../../../engine/scheduler/why/SchedulerFork.ts';
import type { Worded } from '../../../protocol/problems.ts';
import { judgedAs } from '../rulings/Judged.ts';
import type { NodeRefusal } from '../rulings/NodeRefusal.ts';
import { filterNodes, refusalsOf } from '../rulings/tryScheduling.ts';
import { blockedRollout, waitsForSurge } from './ownOldPod.ts';
import type { Fault } from './Rule.ts';
import { code, followedBy } from './wording.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';

/** The old Pods of which each is taken away on trial. */
const TRIED_MAX = 3;

function obstacle({ kind, subject }: NodeRefusal): Worded {
  const what = code(subject);
  if (kind === 'resources')
    return {
      en: `holds the ${what} that the new Pod needs`,
      ko: `새 Pod에 필요한 ${what}[을/를] 차지하고 있습니다`,
    };
  if (kind === 'port')
    return { en: `holds the host port ${what}`, ko: `호스트 포트 ${what}[을/를] 쓰고 있습니다` };
  if (kind === 'volume' || kind === 'volumeInUse')
    return {
      en: 'holds a volume that only one Pod can use',
      ko: 'Pod 하나만 쓸 수 있는 볼륨을 쓰고 있습니다',
    };
  if (kind === 'spread')
    return {
      en: 'counts toward the topology spread constraint',
      ko: '토폴로지 분배 제약 조건에 함께 계산됩니다',
    };
  return {
    en: 'keeps the new Pod away through anti-affinity',
    ko: '있는 곳에는 안티-어피니티 때문에 새 Pod를 배정할 수 없습니다',
  };
}

/** Returns the fault of a rollout whose new Pod the scheduler would place if one old Pod were gone. */
export function blockedByOldPod(
  w: WorkloadSubject,
  pod: Pod,
  source: ForkSource,
): Fault | undefined {
  if (!waitsForSurge(w)) return undefined;
  // The Pod of a DaemonSet names its node.
  const own =
    pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      ?.nodeSelectorTerms?.[0]?.matchFields?.[0]?.values;
  const near = w.oldPods.filter(
    ({ spec }) => spec?.nodeName && (own?.includes(spec.nodeName) ?? true),
  );
  for (const old of near.slice(0, TRIED_MAX)) {
    const { fitting } = filterNodes(
      source,
      pod,
      ({ metadata }) => metadata?.uid === old.metadata?.uid,
    );
    if (!fitting) continue;
    const verdicts = filterNodes(source, pod).verdicts.filter(({ node }) => node === fitting);
    const [refusal] = refusalsOf(source, judgedAs(pod, w.object), verdicts);
    if (!refusal) continue;
    const { field } = refusal;
    return {
      ...blockedRollout(w, obstacle(refusal)),
      counterparts: field ? [{ object: w.key, field }] : [],
    };
  }
  return undefined;
}

/** Adds how many replicas fit, if the workload's own Pods are in the way. */
export function withReplicas(fault: Fault, w: WorkloadSubject, { pods }: NodeRefusal): Fault {
  const isOwn = pods?.some(({ owner }) => owner === w.makers[0]?.metadata?.uid);
  if (!isOwn || !('replicas' in (w.object.spec ?? {}))) return fault;
  const placed = w.pods.filter(({ spec }) => spec?.nodeName).length;
  const hint = {
    en: `There is room for only ${placed} of its \`replicas\`.`,
    ko: `(\`replicas\` 중 ${placed}개만 배정할 수 있습니다.)`,
  };
  return {
    ...fault,
    says: followedBy(fault.says, hint),
    counterparts: [{ object: w.key, field: ['spec', 'replicas'] }, ...(fault.counterparts ?? [])],
  };
}
