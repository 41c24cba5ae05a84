import { rolloutOf } from '../../../../engine/api/helpers/rollout.ts';
import { isHeldByOldPod, refusalOf } from '../refusal.ts';
import type { Rule } from '../Rule.ts';
import { code, counted } from '../wording.ts';
import { blockedRollout } from '../ownOldPod.ts';

export const quotaExceeded: Rule<'workload'> = {
  id: 'quota-exceeded',
  of: 'workload',
  find(w) {
    const { objection, field = [] } = refusalOf(w) ?? {};
    if (objection?.rule !== 'quota' || !objection.found.asked) return [];
    const {
      source: other,
      required: { resource, hard },
      found: { total, asked },
    } = objection;
    const [limit, taken, more] = [hard.text, total.text, asked.text];
    const counterparts = [{ object: other, field: ['spec', 'hard', resource] }];
    if (isHeldByOldPod(w, objection)) {
      const amount = code(`${resource}=${limit}`);
      const why = {
        en: `counts toward the quota ${amount}`,
        ko: `쿼터 ${amount}[을/를] 차지하고 있습니다`,
      };
      return [{ ...blockedRollout(w, why), other, counterparts }];
    }
    const { wanted } = rolloutOf(w.object);
    const says =
      resource.endsWith('pods') && wanted > Number(limit)
        ? {
            en: `**The quota allows ${counted(Number(limit), 'Pod')},** but ${w.name} needs ${wanted}.`,
            ko: `**쿼터는 Pod ${limit}개까지 허용하지만** ${w.name}[은/는] ${wanted}개를 원합니다.`,
          }
        : {
            en: `**The quota allows ${code(`${resource}=${limit}`)}, with ${taken} in use,** but ${w.name} needs ${more} more.`,
            ko: `**쿼터 ${code(`${resource}=${limit}`)} 중 ${taken}[이/가] 사용 중인데** ${w.name}에 ${more}[이/가] 더 필요합니다.`,
          };
    const button = { en: 'Show the quota', ko: '쿼터 보기' };
    return [
      {
        field,
        says,
        other,
        counterparts,
        action: { button, remedy: { do: 'inspect', object: other } },
      },
    ];
  },
};
