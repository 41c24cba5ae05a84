import { WORKLOAD_RESOURCES } from '../../../../engine/api/helpers/podTemplate.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { useValue } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import type { Subject } from '../Subject.ts';
import { butThereIs, code } from '../wording.ts';

/** Ends the sentence if another Namespace has the target. */
function elsewhere(
  { evidence, namespace }: Subject,
  kind: string,
  name: string,
): Worded | undefined {
  // The target is missing whether or not the other Namespaces may be read.
  if (evidence.hides('Namespace') || evidence.hides(kind)) return undefined;
  const home = evidence
    .list('Namespace')
    .map(({ metadata }) => metadata?.name)
    .find((other) => evidence.get(`${kind}/${other}/${name}`));
  if (home === undefined) return undefined;
  return {
    en: ` in ${namespace}.** There is one in ${home}, but an HPA scales only within its own Namespace.`,
    ko: ` ${home}에는 있지만 HPA는 자기 Namespace의 워크로드만 스케일할 수 있습니다.`,
  };
}

export const hpaTargetMissing: Rule<'autoscaler'> = {
  id: 'hpa-target-missing',
  of: 'autoscaler',
  tone: 'amber',
  find(hpa) {
    const { kind = '', name = '' } = hpa.object.spec?.scaleTargetRef ?? {};
    const other = hpa.keyOf(kind, name);
    if (!WORKLOAD_RESOURCES.has(kind) || hpa.evidence.get(other)) return [];
    const meant = similarName(name, hpa.namesOf(kind));
    const { en, ko } = (!meant && elsewhere(hpa, kind, name)) || butThereIs(meant);
    const field = ['spec', 'scaleTargetRef', 'name'];
    const says = {
      en: `**The HPA cannot find the ${kind} ${code(name)}${en}`,
      ko: `**HPA의 대상인 ${kind} ${code(name)}[이/가] 없습니다.**${ko}`,
    };
    const at = meant === undefined ? hpa.key : hpa.keyOf(kind, meant);
    return [{ field, says, at, other, action: useValue(hpa.key, [field], meant), breaks: [] }];
  },
};
