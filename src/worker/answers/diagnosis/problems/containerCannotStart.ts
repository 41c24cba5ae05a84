import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { showPod } from '../actions.ts';
import { endingsBy } from '../endings.ts';
import { ContainerPlaces } from '../reasons/ContainerPlaces.ts';
import { clauseFor, explainEnding, faultWith } from '../reasons/explainEnding.ts';
import { reportedReason } from '../reasons/reportedReason.ts';
import type { Fault, Rule } from '../Rule.ts';
import { code } from '../wording.ts';
import type { PodContainer, TemplateContainer, WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf } from '../WorkloadSubject.ts';
import { userFor } from '../../../../engine/kubelet/containerConfig.ts';
import { imageNameError } from '../../../../engine/runtime/images/imageName.ts';
import { imageOf } from '../../../../engine/runtime/images/imageOf.ts';

const NO_SANDBOX = { en: '**The Pod cannot start**', ko: '**Pod를 시작할 수 없습니다.**' };

const cannotStart = ({ name }: TemplateContainer): Worded => ({
  en: `**${name} cannot start**`,
  ko: `**${name}[을/를] 시작할 수 없습니다.**`,
});

/** The runtime's message is not quoted, since an expanded command may contain secrets. */
function unexplained(w: WorkloadSubject, c: PodContainer, reason: string): Fault {
  return faultWith(cannotStart(c), {
    at: { object: w.key, field: c.field },
    en: code(reason),
    ko: `이유는 ${code(reason)}입니다`,
    action: showPod(c.pod),
  });
}

function noSandbox(w: WorkloadSubject, pod: Pod): Fault | [] {
  if (!conditionOf(pod, 'PodReadyToStartContainers', 'False')) return [];
  const [event] = w.evidence.events(pod, 'FailedCreatePodSandBox');
  const failure =
    event && (w.evidence.failuresOn(pod)?.refusalOf(pod, '') ?? reportedReason({}, event.message));
  if (!failure) return [];
  const main = w.containers.find(({ field }) => field.includes('containers'))!;
  return {
    ...faultWith(NO_SANDBOX, clauseFor(new ContainerPlaces(w, main), failure)),
    pods: [pod],
  };
}

function notCreated(w: WorkloadSubject, c: PodContainer): Fault | [] {
  const { pod, name, container, status } = c;
  const { reason = '', message } = status.state?.waiting ?? {};
  if (!reason.startsWith('CreateContainer')) return [];
  const failure =
    w.evidence.failuresOn(pod)?.refusalOf(pod, name) ?? reportedReason(container, message);
  // The rules for ConfigMaps and Secrets report it, also before a kubelet has tried.
  if (failure?.is === 'configMissing') return [];
  const fault = failure
    ? faultWith(cannotStart(c), clauseFor(new ContainerPlaces(w, c), failure))
    : unexplained(w, c, reason);
  return { ...fault, pods: [pod] };
}

/** Applies the kubelet's check of `runAsNonRoot` to a published image, before a CronJob is due. */
function wouldRunAsRoot(w: WorkloadSubject, c: TemplateContainer): Fault | [] {
  const { image = '' } = c.container;
  const places = imageNameError(image) ? undefined : w.evidence.imagePlaces(image);
  if (places?.registry.state !== 'published' || places.computer) return [];
  if (typeof userFor(c.container, w.nextPod, imageOf(image)) !== 'string') return [];
  return faultWith(cannotStart(c), clauseFor(new ContainerPlaces(w, c), { is: 'runsAsRoot' }));
}

export const containerCannotStart: Rule<'workload'> = {
  id: 'container-cannot-start',
  of: 'workload',
  find: (w) => [
    ...w.pods.flatMap((pod) => noSandbox(w, pod)),
    ...w.troubled.flatMap((c) => notCreated(w, c)),
    ...endingsBy(w, 'start').map((c) => ({
      ...(explainEnding(w, c, cannotStart(c)) ?? unexplained(w, c, 'StartError')),
      pods: [c.pod],
    })),
    ...(w.isScheduled ? w.containers.flatMap((c) => wouldRunAsRoot(w, c)) : []),
  ],
};
