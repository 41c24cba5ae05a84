import type { Pod } from '../../api/core/pod/fields.ts';
import type { ResourceQuota } from '../../api/core/resourcequota/fields.ts';
import { inScopes } from '../../api/core/resourcequota/scopes.ts';
import type { Amounts } from '../../api/core/resourcequota/usage.ts';
import {
  addedAmounts,
  containerUsage,
  masked,
  quotaUsage,
  trackedNames,
} from '../../api/core/resourcequota/usage.ts';
import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { addQuantities, compareQuantities } from '../../api/quantity.ts';
import type { SimTime } from '../../sim/time.ts';

/** Resources that every container must specify when a quota limits them. */
const DEMANDED = new Set([
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
]);

/** The effect of a write on one quota: none, more usage, or a rejection. */
export type Charge =
  | { readonly do: 'nothing' }
  | { readonly do: 'charge'; readonly quota: ResourceQuota }
  /** `resource` is the first that is exceeded by `asked`, or that the object does not specify. */
  | {
      readonly do: 'refuse';
      readonly why: string;
      readonly resource?: string;
      readonly asked?: string;
    };

const NOTHING: Charge = { do: 'nothing' };

function sorted(names: Iterable<string>): readonly string[] {
  return [...names].toSorted((a, b) => (a < b ? -1 : 1));
}

/** `pods=1,requests.cpu=100m`. Models: prettyPrint */
function printed(a: Amounts): string {
  return sorted(Object.keys(a))
    .map((k) => `${k}=${a[k]}`)
    .join(',');
}

/**
 * Lists the required resources that a Pod's containers do not specify.
 * Models: podEvaluator.Constraints
 */
function missing(pod: Pod, names: readonly string[]) {
  const { requests, limits } = pod.spec?.resources ?? {};
  if (Object.keys({ ...requests, ...limits }).length > 0) return undefined;
  const lacking = new Map<string, Set<string>>();
  for (const c of [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])]) {
    const has = containerUsage(c.resources?.requests, c.resources?.limits);
    for (const n of names) {
      if (!DEMANDED.has(n) || has[n] !== undefined) continue;
      const of = lacking.get(n) ?? new Set<string>();
      lacking.set(n, of.add(c.name ?? ''));
    }
  }
  if (lacking.size === 0) return undefined;
  const resources = sorted(lacking.keys());
  const parts = resources.map((n) => `${n} for: ${sorted(lacking.get(n)!).join(',')}`);
  return { resource: resources[0]!, text: `must specify ${parts.join('; ')}` };
}

/** A new object, or a changed one with its old state. */
export interface Write {
  readonly object: KubeObject;
  readonly old?: KubeObject | undefined;
}

/** Whether quotas apply to a write. Models: the evaluators' Handles */
export function isChargeable(kind: Kind, subresource: string, { object, old }: Write): boolean {
  if (!old) return kind.namespaced && subresource === '';
  if (kind.group !== '') return false;
  if (kind.resource === 'pods') {
    const hasDeadline = (pod: Pod): boolean => pod.spec?.activeDeadlineSeconds !== undefined;
    return subresource === 'resize' || hasDeadline(object) !== hasDeadline(old);
  }
  return subresource === '' && ['services', 'persistentvolumeclaims'].includes(kind.resource);
}

/** Returns the amounts that have grown, by their growth. */
function growth(now: Amounts, before: Amounts): Amounts {
  const grown = Object.entries(now).filter(([n, v]) => compareQuantities(v, before[n] ?? '0') > 0);
  return Object.fromEntries(
    grown.map(([n, v]) => [n, before[n] ? addQuantities(v, `-${before[n]}`) : v]),
  );
}

/**
 * Returns the effect of a write on a quota.
 * Models: admission/plugin/resourcequota CheckRequest
 */
export function chargeOf(
  q: ResourceQuota,
  kind: Pick<Kind, 'group' | 'resource'>,
  { object: o, old }: Write,
  now: SimTime,
): Charge {
  const hard = q.status?.hard ?? {};
  const names = trackedNames(kind, Object.keys(hard));
  if (names.length === 0 || !inScopes(q, kind, o)) return NOTHING;
  const { name } = q.metadata ?? {};
  const lacks = kind.resource === 'pods' ? missing(o as Pod, names) : undefined;
  if (lacks)
    return { do: 'refuse', why: `failed quota: ${name}: ${lacks.text}`, resource: lacks.resource };
  const used = q.status?.used ?? {};
  if (names.some((n) => used[n] === undefined)) {
    const why = `status unknown for quota: ${name}, resources: ${sorted(names).join(',')}`;
    return { do: 'refuse', why };
  }
  const all = masked(quotaUsage(kind, o, now), Object.keys(hard));
  const asked = growth(all, old && inScopes(q, kind, old) ? quotaUsage(kind, old, now) : {});
  if (Object.keys(asked).length === 0) return NOTHING;
  const next = addedAmounts(used, asked);
  const over = Object.keys(asked).filter((n) => compareQuantities(next[n]!, hard[n]!) > 0);
  if (over.length > 0) {
    const [r, u, l] = [asked, used, hard].map((a) => printed(masked(a, over)));
    const resource = sorted(over)[0]!;
    return {
      do: 'refuse',
      resource,
      asked: asked[resource]!,
      why: `exceeded quota: ${name}, requested: ${r}, used: ${u}, limited: ${l}`,
    };
  }
  return { do: 'charge', quota: { ...q, status: { ...q.status, used: next } } };
}
