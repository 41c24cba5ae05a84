import { WORKLOAD_RESOURCES } from '../../../../engine/api/helpers/podTemplate.ts';
import { useValue } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';

export const hpaTargetMissing: Rule<'autoscaler'> = {
  id: 'hpa-target-missing',
  of: 'autoscaler',
  tone: 'amber',
  find(hpa) {
    const { kind = '', name = '' } = hpa.object.spec?.scaleTargetRef ?? {};
    const other = hpa.keyOf(kind, name);
    if (!WORKLOAD_RESOURCES.has(kind) || hpa.evidence.get(other)) return [];
    const meant = similarName(name, hpa.namesOf(kind));
    const { en, ko } = butThereIs(meant);
    const field = ['spec', 'scaleTargetRef', 'name'];
    const says = {
      en: `**The HPA cannot find the ${kind} ${code(name)}${en}`,
      ko: `**HPA의 대상인 ${kind} ${code(name)}[이/가] 없습니다.**${ko}`,
    };
    const at = meant === undefined ? hpa.key : hpa.keyOf(kind, meant);
    return [{ field, says, at, other, action: useValue(hpa.key, [field], meant), breaks: [] }];
  },
};
