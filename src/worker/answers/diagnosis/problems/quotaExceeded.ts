import type { ResourceQuota } from '../../../../engine/api/core/resourcequota/fields.ts';
import { rolloutOf } from '../../../../engine/api/helpers/rollout.ts';
import { addQuantities, compareQuantities } from '../../../../engine/api/quantity.ts';
import { refusalOf } from '../refusal.ts';
import type { Rule } from '../Rule.ts';
import { code, counted } from '../wording.ts';

export const quotaExceeded: Rule<'workload'> = {
  id: 'quota-exceeded',
  of: 'workload',
  find(w) {
    const [, name, requested = ''] =
      /exceeded quota: (\S+), requested: (\S+), used/.exec(refusalOf(w)) ?? [];
    const other = w.keyOf('ResourceQuota', name);
    const quota = name === undefined ? undefined : w.evidence.get<ResourceQuota>(other);
    const { hard = {} } = quota?.spec ?? {};
    const { used = {} } = quota?.status ?? {};
    // The controller may wait for minutes before it tries again, so the quota is read as it is now.
    const [resource, more] =
      requested
        .split(',')
        .map((pair) => pair.split('=') as [string, string])
        .find(
          ([r, n]) => hard[r] && compareQuantities(addQuantities(used[r] ?? '0', n), hard[r]) > 0,
        ) ?? [];
    if (resource === undefined) return [];
    const [limit, taken] = [hard[resource]!, used[resource] ?? '0'];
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
    const hasReplicas = wanted > 1 && w.kind !== 'DaemonSet';
    const field = hasReplicas ? ['spec', 'replicas'] : [...w.field, 'containers', 0, 'resources'];
    return [{ field, says, other, action: { button, remedy: { do: 'inspect', object: other } } }];
  },
};
