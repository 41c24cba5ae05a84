import { containerNamed, isSidecar } from '../../../../engine/kubelet/podSpec.ts';
import { podSelectorOf } from '../../../read/podSelector.ts';
import { setField } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';
import { scaleTarget } from '../scaleTarget.ts';
import { selectedWorkloads } from '../selectedWorkloads.ts';
import { followedBy } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** The resources that have metrics, each with its name in a sentence and a usual request. */
export const MEASURED = new Map([
  ['cpu', { en: 'CPU', ko: 'CPU', request: '100m' }],
  ['memory', { en: 'memory', ko: '메모리', request: '128Mi' }],
]);

/** Without `container`, all containers that keep running count. */
function lackingIn(
  w: WorkloadSubject,
  name: string,
  container: string | undefined,
): readonly Fault[] {
  const what = MEASURED.get(name);
  // A Pod also has the requests that follow from its limits and from a LimitRange.
  const [pod] = w.pods;
  if (!what || !pod || pod.spec?.resources?.requests?.[name]) return [];
  return w.containers.flatMap((c) => {
    const isCounted = container
      ? container === c.name
      : !c.field.includes('initContainers') || isSidecar(c.container);
    if (!isCounted || containerNamed(pod, c.name)?.resources?.requests?.[name]) return [];
    const field = [...c.field, 'resources', 'requests', name];
    const says = {
      en: `**The HPA needs a ${what.en} request** in the container ${c.name}.`,
      ko: `**HPA가 동작하려면** 컨테이너 ${c.name}에 ${what.ko} 요청이 필요합니다.`,
    };
    const add = setField({ en: 'Add one', ko: '추가하기' }, w.key, field, what.request);
    const action = w.replacesPods || w.kind === 'StatefulSet' ? add : undefined;
    return { object: w.key, field, at: w.key, says, action };
  });
}

/** An autoscaler measures every Pod that its target's selector matches, whoever owns it. */
function ofNeighbor(fault: Fault, w: WorkloadSubject, target: WorkloadSubject): Fault {
  const why = {
    en: `It belongs to the ${w.kind} ${w.name}, whose Pods the selector of ${target.name} also matches. Give them different labels.`,
    ko: `${w.kind} ${w.name}의 컨테이너이지만 ${target.name}의 셀렉터가 이 Pod도 선택합니다. 레이블을 서로 다르게 지정하세요.`,
  };
  const counterparts = [{ object: target.key, field: ['spec', 'selector'] }];
  return { ...fault, says: followedBy(fault.says, why), counterparts };
}

export const hpaNoRequest: Rule<'autoscaler'> = {
  id: 'hpa-no-request',
  of: 'autoscaler',
  tone: 'amber',
  find: (hpa) =>
    (hpa.object.spec?.metrics ?? []).flatMap(({ resource, containerResource }) => {
      const { name = '', target } = resource ?? containerResource ?? {};
      const own = target?.type === 'Utilization' ? scaleTarget(hpa) : undefined;
      if (!own) return [];
      const lacking = (w: WorkloadSubject) => lackingIn(w, name, containerResource?.container);
      const ofOthers = selectedWorkloads(hpa.evidence, hpa.namespace, podSelectorOf(own.object))
        .filter(({ key }) => key !== own.key)
        .flatMap((w) => lacking(w).map((fault) => ofNeighbor(fault, w, own)));
      return [...lacking(own), ...ofOthers].map((one) => ({ ...one, other: hpa.key, breaks: [] }));
    }),
};
