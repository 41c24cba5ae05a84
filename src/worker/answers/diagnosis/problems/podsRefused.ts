import { parseKey } from '../../../../protocol/keys.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { Judged } from '../../rulings/Judged.ts';
import { containersIn } from '../../rulings/Judged.ts';
import { refuserIn } from '../../rulings/messages.ts';
import type { Objection } from '../../rulings/Objection.ts';
import { refusalOf } from '../refusal.ts';
import type { Rule } from '../Rule.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';
import { isLeftToWebhookFails } from './webhookFails.ts';

const REASON_MAX = 120;

function reasonOf(objection: Objection, judged: Judged): Worded {
  const { kind, name: policy, reason } = refuserIn(objection.words) ?? {};
  // A policy's message ends with the cause.
  if (kind?.endsWith('Policy')) {
    const [named, why] = [`${kind} ${code(policy!)}`, plain(reason!, MESSAGE_MAX)];
    return { en: `the ${named} denies them: ${why}`, ko: `${named}의 거부 사유: ${why}` };
  }
  const words = plain(objection.words, REASON_MAX);
  if (objection.rule !== 'quota') return { en: words, ko: words };
  const [quota, amount] = [parseKey(objection.source).name, code(objection.required.resource)];
  const { name } =
    containersIn(judged).find(({ field }) =>
      field.every((step, i) => step === objection.field[i]),
    ) ?? {};
  return {
    en: `the quota ${quota} requires ${amount} in the container ${name}`,
    ko: `쿼터 ${quota} 때문에 컨테이너 ${name}에 ${amount}[이/가] 필요합니다.`,
  };
}

export const podsRefused: Rule<'workload'> = {
  id: 'pods-refused',
  of: 'workload',
  find(w) {
    const refusal = refusalOf(w);
    if (!refusal) return [];
    const { objection, judged, field } = refusal;
    const isExceeded = objection.rule === 'quota' && objection.found.asked;
    if (isExceeded || objection.source.startsWith('ServiceAccount/')) return [];
    if (isLeftToWebhookFails(w.evidence, objection.words)) return [];
    const why = reasonOf(objection, judged);
    const says = {
      en: `**The Pods of ${w.name} cannot be created:** ${why.en}.`,
      ko: `**${w.name}의 Pod 생성이 거부됩니다.** ${why.ko}`,
    };
    return [{ field, says }];
  },
};
