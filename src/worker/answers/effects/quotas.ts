import type { ResourceQuota } from '../../../engine/api/core/resourcequota/fields.ts';
import { inScopes } from '../../../engine/api/core/resourcequota/scopes.ts';
import { quotaUsage, trackedNames } from '../../../engine/api/core/resourcequota/usage.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { KINDS } from '../../../engine/api/kinds.ts';
import { chargeOf } from '../../../engine/apiserver/admission/resourceQuota.ts';
import type { Shares, StandingRule } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { sharesOf, statedAmount, valueOf } from './amounts.ts';
import type { Objection } from './Objection.ts';
import type { Snapshot } from './Snapshot.ts';

function usersOf(objects: Snapshot, quota: ResourceQuota, resource: string): Shares {
  const kind = KINDS.find((k) => k.namespaced && trackedNames(k, [resource]).length > 0);
  const { now } = objects.cluster.sim;
  const users = (kind ? objects.list(kind.resource, quota.metadata?.namespace) : [])
    .filter((o) => inScopes(quota, kind!, o))
    .map((o) => ({ ...objects.named(o), value: valueOf(quotaUsage(kind!, o, now)[resource]) }));
  return sharesOf(users, valueOf(quota.status?.used?.[resource]), resource);
}

/** Returns the first quota that refuses a new object. */
export function quotaObjection(
  objects: Snapshot,
  kind: Kind,
  object: Stored,
): Objection<'quota'> | undefined {
  const quotas = objects.list('resourcequotas', object.metadata?.namespace);
  for (const quota of quotas as readonly ResourceQuota[]) {
    const charge = chargeOf(quota, kind, { object }, objects.cluster.sim.now);
    if (charge.do !== 'refuse' || !charge.resource) continue;
    const { resource, asked, why } = charge;
    return {
      rule: 'quota',
      source: objectKey(quota),
      required: { resource, hard: statedAmount(quota.status!.hard![resource]!) },
      found: {
        ...usersOf(objects, quota, resource),
        asked: asked === undefined ? undefined : statedAmount(asked),
      },
      // The amounts in the rest of the message may be a moment older or newer.
      words: why.replace(/, used: .*/, ''),
    };
  }
  return undefined;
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
