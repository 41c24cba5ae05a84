import { refusalOf } from '../refusal.ts';
import type { Rule } from '../Rule.ts';
import { code, plain } from '../wording.ts';

const REASON_MAX = 120;
const QUOTA_NEEDS = /^failed quota: (\S+): must specify (\S+) for: ([\w-]+)/;
const NAMED_CONTAINER = /containers? "([\w-]+)"/;

export const podsRefused: Rule<'workload'> = {
  id: 'pods-refused',
  of: 'workload',
  find(w) {
    const refusal = refusalOf(w);
    if (refusal === '' || /exceeded quota|looking up service account/.test(refusal)) return [];
    const reason = plain(refusal.replace(/ \(.*/s, ''), REASON_MAX);
    const [, quota, amounts, container] = QUOTA_NEEDS.exec(refusal) ?? [];
    const why = quota
      ? {
          en: `the quota ${quota} requires ${code(amounts!)} in the container ${container}`,
          ko: `쿼터 ${quota} 때문에 컨테이너 ${container}에 ${code(amounts!)}[이/가] 필요합니다.`,
        }
      : { en: reason, ko: reason };
    const says = {
      en: `**The Pods of ${w.name} cannot be created:** ${why.en}.`,
      ko: `**${w.name}의 Pod 생성이 거부됩니다.** ${why.ko}`,
    };
    if (refusal.includes('PriorityClass'))
      return [{ field: [...w.field, 'priorityClassName'], says }];
    const named = container ?? NAMED_CONTAINER.exec(refusal)?.[1];
    const at = w.containers.find(({ name }) => name === named)?.field ?? [
      ...w.field,
      'containers',
      0,
    ];
    return [
      { field: [...at, /PodSecurity/.test(refusal) ? 'securityContext' : 'resources'], says },
    ];
  },
};
