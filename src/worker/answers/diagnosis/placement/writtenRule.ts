import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { selectorText } from '../../../../engine/api/helpers/labelSelector.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { NodeRefusal } from '../../rulings/NodeRefusal.ts';
import { only } from '../similarName.ts';
import { code } from '../wording.ts';
import { REQUIRED } from './unmatchedLabels.ts';

/** Says what a filter has looked for when its counts are unknown, if the Pod has only one such rule. */
export function writtenRule({ spec }: Pod, { kind }: NodeRefusal): Worded | undefined {
  if (kind === 'spread' || kind === 'spreadLabel') {
    const all = spec?.topologySpreadConstraints ?? [];
    const hard = only(all.filter((one) => one.whenUnsatisfiable === 'DoNotSchedule'));
    if (!hard) return undefined;
    const { topologyKey = '', maxSkew, minDomains } = hard;
    const [key, labels] = [code(topologyKey), code(selectorText(hard.labelSelector))];
    if (kind === 'spreadLabel')
      return { en: `The required label is ${key}.`, ko: `필요한 레이블은 ${key}입니다.` };
    return {
      en: `The number of Pods with ${labels} may differ by at most ${maxSkew} between the values of ${key}${minDomains ? `, of which at least ${minDomains} must be eligible` : ''}.`,
      ko: `${labels}인 Pod의 수는 ${key} 값 사이에 ${maxSkew}개까지만 차이 날 수 있습니다.${minDomains ? ` 대상이 되는 값도 ${minDomains}개 이상이어야 합니다.` : ''}`,
    };
  }
  if (kind !== 'podAffinity' && kind !== 'antiAffinity') return undefined;
  const isAnti = kind === 'antiAffinity';
  const term = only(spec?.affinity?.[isAnti ? 'podAntiAffinity' : 'podAffinity']?.[REQUIRED] ?? []);
  const text = selectorText(term?.labelSelector);
  if (text === '') return undefined;
  const [key, labels] = [code(term!.topologyKey ?? ''), code(text)];
  return {
    en: `It must ${isAnti ? 'not ' : ''}share a ${key} with a Pod that matches ${labels}.`,
    ko: `${labels}인 Pod와 같은 ${key}에 ${isAnti ? '둘 수 없습니다' : '있어야 합니다'}.`,
  };
}
