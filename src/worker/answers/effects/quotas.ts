import type { ResourceQuota } from '../../../engine/api/core/resourcequota/fields.ts';
import { inScopes } from '../../../engine/api/core/resourcequota/scopes.ts';
import { quotaUsage, trackedNames } from '../../../engine/api/core/resourcequota/usage.ts';
import { KINDS } from '../../../engine/api/kinds.ts';
import type { Shares, StandingRule } from '../../../protocol/effects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { sharesOf, statedAmount, valueOf } from '../rulings/amounts.ts';
import type { Snapshot } from './Snapshot.ts';

export function usersOf(objects: Snapshot, quota: ResourceQuota, resource: string): Shares {
  const kind = KINDS.find((k) => k.namespaced && trackedNames(k, [resource]).length > 0);
  const { now } = objects.cluster.sim;
  const users = (kind ? objects.list(kind.resource, quota.metadata?.namespace) : [])
    .filter((o) => inScopes(quota, kind!, o))
    .map((o) => ({ ...objects.named(o), value: valueOf(quotaUsage(kind!, o, now)[resource]) }));
  return sharesOf(users, valueOf(quota.status?.used?.[resource]), resource);
}

/** Returns the quotas of a Namespace, each with the resource of which most is used. */
export function standingQuotas(objects: Snapshot, namespace: string): StandingRule[] {
  const quotas = objects.list('resourcequotas', namespace) as readonly ResourceQuota[];
  return quotas.flatMap((quota) => {
    const { hard = {}, used = {} } = quota.status ?? {};
    // A resource that is forbidden and unused says little about a Namespace.
    const fill = (name: string): number => valueOf(used[name]) / valueOf(hard[name]) || 0;
    const [resource] = Object.keys(hard).sort((a, b) => fill(b) - fill(a));
    if (resource === undefined) return [];
    return {
      rule: 'quota',
      source: objectKey(quota),
      place: `Namespace/${namespace}`,
      resource,
      hard: statedAmount(hard[resource]!),
      ...usersOf(objects, quota, resource),
    };
  });
}
