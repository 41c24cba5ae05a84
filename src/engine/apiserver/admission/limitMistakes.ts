import type { LimitRange, LimitRangeItem } from '../../api/core/limitrange/fields.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistentvolumeclaim/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { podTotals } from '../../api/helpers/podTotals.ts';
import { compareQuantities, milliValue } from '../../api/quantity.ts';

type Quantities = Readonly<Record<string, string>>;

/** One bound of a LimitRange, and the container that it is applied to, or ''. */
interface Bound {
  readonly bound: 'min' | 'max' | 'ratio';
  readonly per: string;
  readonly resource: string;
  readonly amount: string;
  readonly container: string;
}

/** The value that breaks a bound, undefined if it is not set, and the API server's words for it. */
interface Breach {
  readonly of: 'request' | 'limit';
  readonly value: string | undefined;
  readonly text: string;
}

/** A value that a LimitRange does not allow. */
export type LimitMistake = Bound & Breach;

/** The request and the limit that a bound checks. */
type Asked = Readonly<Record<Breach['of'], string | undefined>>;

/** Checks a minimum or a maximum. The first of the values must be set. */
function beyond(b: Bound, asked: Asked, values: readonly Breach['of'][]): Breach | undefined {
  const rule = `${b.bound}imum ${b.resource} usage per ${b.per} is ${b.amount}`;
  const needed = values[0]!;
  if (asked[needed] === undefined)
    return { of: needed, value: undefined, text: `${rule}.  No ${needed} is specified` };
  const sign = b.bound === 'min' ? -1 : 1;
  const of = values.find((v) => asked[v] && sign * compareQuantities(asked[v], b.amount) > 0);
  return of && { of, value: asked[of], text: `${rule}, but ${of} is ${asked[of]}` };
}

function aboveRatio(b: Bound, asked: Asked): Breach | undefined {
  const rule = `${b.resource} max limit to request ratio per ${b.per} is ${b.amount}, but`;
  const of = (['request', 'limit'] as const).find((v) => milliValue(asked[v]) === 0);
  if (of) return { of, value: undefined, text: `${rule} no ${of} is specified or ${of} is 0` };
  const ratio = milliValue(asked.limit) / milliValue(asked.request);
  if (ratio * 1000 <= milliValue(b.amount)) return undefined;
  const value = String(Number(ratio.toFixed(3)));
  return { of: 'limit', value, text: `${rule} provided ratio is ${ratio.toFixed(6)}` };
}

function boundsOf(item: LimitRangeItem, container: string): readonly Bound[] {
  const lists = { min: item.min, max: item.max, ratio: item.maxLimitRequestRatio };
  const per = item.type ?? '';
  return (['min', 'max', 'ratio'] as const).flatMap((bound) =>
    Object.entries(lists[bound] ?? {}).map(([resource, amount]) => {
      return { bound, per, resource, amount, container };
    }),
  );
}

/** Checks requests and limits against one entry of a range. */
function mistakes(
  item: LimitRangeItem,
  container: string,
  { requests, limits }: { readonly requests?: Quantities; readonly limits?: Quantities } = {},
): readonly LimitMistake[] {
  return boundsOf(item, container).flatMap((b) => {
    const asked = { request: requests?.[b.resource], limit: limits?.[b.resource] };
    const breach =
      b.bound === 'ratio'
        ? aboveRatio(b, asked)
        : beyond(b, asked, b.bound === 'min' ? ['request', 'limit'] : ['limit', 'request']);
    return breach ? { ...b, ...breach } : [];
  });
}

/** Returns the values of a Pod that a range does not allow. Models: PodValidateLimitFunc */
export function podMistakes({ spec = {} }: Pod, range: LimitRange): readonly LimitMistake[] {
  const containers = [...(spec.containers ?? []), ...(spec.initContainers ?? [])];
  return (range.spec?.limits ?? []).flatMap((item) => {
    if (item.type === 'Container')
      return containers.flatMap((c) => mistakes(item, c.name ?? '', c.resources));
    if (item.type !== 'Pod') return [];
    const totals = { requests: podTotals(spec, 'requests'), limits: podTotals(spec, 'limits') };
    return mistakes(item, '', totals);
  });
}

/** Returns the same for a claim. Models: PersistentVolumeClaimValidateLimitFunc */
export function claimMistakes(
  claim: PersistentVolumeClaim,
  range: LimitRange,
): readonly LimitMistake[] {
  const requests: Quantities = claim.spec?.resources?.requests ?? {};
  return (range.spec?.limits ?? [])
    .filter((item) => item.type === 'PersistentVolumeClaim')
    .flatMap((item) => boundsOf(item, ''))
    .flatMap((b) => {
      const asked = { request: requests[b.resource], limit: undefined };
      const breach = b.bound !== 'ratio' && beyond(b, asked, ['request']);
      return breach ? { ...b, ...breach } : [];
    });
}
