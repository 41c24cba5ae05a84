import { isWorkload } from '../../../../engine/api/helpers/podTemplate.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { filesLostWith } from '../../storage/lostFiles.ts';
import { showObject } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';
import { lossWarning } from '../storage/lossCaveat.ts';
import type { Subject } from '../Subject.ts';
import { timeOf } from '../times.ts';
import { code, plain } from '../wording.ts';
import { WorkloadSubject, workloadSubjects } from '../WorkloadSubject.ts';

/** Seconds that a finalizer's controller gets. In a real cluster it may have to delete things elsewhere. */
const PATIENCE_S = 10;
const REAL_PATIENCE_S = 300;

/** The cluster removes these by itself, once other objects are gone. */
const OWN = /^(?:foregroundDeletion|orphan)$|(?:^|\.)(?:kubernetes|k8s)\.io(?:\/|$)/;

/** Returns the user of a protected claim or volume, unless it is being deleted too. */
function userOf(held: Subject, finalizer: string): string | undefined {
  const { evidence, namespace, name, object } = held;
  if (finalizer === 'kubernetes.io/pvc-protection') {
    const pod = workloadSubjects(evidence, namespace)
      .flatMap((w) => w.allPods)
      .find(
        ({ metadata, spec }) =>
          !metadata?.deletionTimestamp &&
          spec?.nodeName &&
          spec.volumes?.some((v) => v.persistentVolumeClaim?.claimName === name),
      );
    return pod && `Pod ${pod.metadata?.name}`;
  }
  if (finalizer !== 'kubernetes.io/pv-protection') return undefined;
  const { claimRef: ref } =
    (object as { spec?: { claimRef?: { namespace?: string; name?: string } } }).spec ?? {};
  const claim = evidence.get(`PersistentVolumeClaim/${ref?.namespace}/${ref?.name}`);
  return claim && !claim.metadata?.deletionTimestamp
    ? `PersistentVolumeClaim ${ref?.name}`
    : undefined;
}

function removal({ evidence, object, name, namespace }: Subject, index: number): Fault['action'] {
  const { kind = '', apiVersion = '' } = object;
  // The name becomes a word of a command line.
  if (!/^\w[\w.:-]*$/.test(name)) return undefined;
  const type = [kind.toLowerCase(), ...apiVersion.split('/').slice(0, -1)].join('.');
  const patch = `[{"op":"remove","path":"/metadata/finalizers/${index}"}]`;
  const line = `kubectl patch ${type} ${name}${namespace && ` -n ${namespace}`} --type=json -p '${patch}'`;
  const pods = isWorkload(object) ? new WorkloadSubject(evidence, object).allPods : [];
  return {
    button: { en: 'Remove the finalizer', ko: '파이널라이저 제거하기' },
    remedy: { do: 'type', line },
    caveat: lossWarning(filesLostWith(evidence, [object, ...pods])),
  };
}

/** Returns the sentence and the symptom for an object that keeps its whole Namespace from being deleted. */
function inDeletedNamespace({ evidence, object, name, namespace }: Subject, finalizer: string) {
  // The object is held whether or not its Namespace may be read.
  if (evidence.hides('Namespace')) return undefined;
  if (!evidence.get(`Namespace/${namespace}`)?.metadata?.deletionTimestamp) return undefined;
  const what = `${object.kind} ${plain(name)}`;
  return {
    says: {
      en: `**The Namespace ${namespace} is stuck terminating.** No controller removes the finalizer ${code(finalizer)} from its ${what}. This happens when the operator is deleted before its objects.`,
      ko: `**네임스페이스 ${namespace}의 삭제가 끝나지 않습니다.** ${what}의 파이널라이저 ${code(finalizer)}[을/를] 제거하는 컨트롤러가 없습니다. 오퍼레이터를 오브젝트보다 먼저 삭제하면 이렇게 됩니다.`,
    },
    symptom: `kubectl describe namespace ${namespace}`,
  };
}

export const finalizerHolds: Rule<'held'> = {
  id: 'finalizer-holds',
  of: 'held',
  tone: 'amber',
  find(held) {
    const { finalizers = [], deletionTimestamp } = held.object.metadata ?? {};
    if (!held.evidence.hasPassed(timeOf(deletionTimestamp), PATIENCE_S)) return [];
    const what = `${held.object.kind} ${plain(held.name)}`;
    return finalizers.flatMap((finalizer, i): readonly Fault[] => {
      const user = userOf(held, finalizer);
      const mayEnd = () =>
        held.evidence.isReal &&
        !held.evidence.hasPassed(timeOf(deletionTimestamp), REAL_PATIENCE_S);
      if (user === undefined && (OWN.test(finalizer) || mayEnd())) return [];
      const why: Worded = user
        ? { en: `until ${user} is gone`, ko: `${user}[이/가] 사라질 때까지` }
        : { en: 'until a controller removes the finalizer', ko: '컨트롤러가 제거할 때까지' };
      const says = {
        en: `**${what} is stuck terminating.** The finalizer ${code(finalizer)} blocks deletion ${why.en}.`,
        ko: `**${what}[을/를] 삭제했지만 남아 있습니다.** ${why.ko} 파이널라이저 ${code(finalizer)}[이/가] 삭제를 막습니다.`,
      };
      const action = (user ? undefined : removal(held, i)) ?? showObject(held.key);
      return [
        {
          field: ['metadata', 'finalizers', i],
          says,
          ...(!user && inDeletedNamespace(held, finalizer)),
          action,
          breaks: [],
          ...(user && { storage: held.key }),
        },
      ];
    });
  },
};
