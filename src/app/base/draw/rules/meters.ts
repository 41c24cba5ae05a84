import type { Amount, Named, RulingOf, Shares } from '../../../../protocol/effects.ts';
import { textWidth } from '../../kit/textWidth.ts';
import type { Meter, MeterRow, Say } from './DrawnRule.ts';
import type { Part } from './meterRow.ts';
import {
  barScale,
  CELLS_MAX,
  meterRow,
  shortNameOf,
  partOf,
  partsOf,
  UNIT_WIDTH,
} from './meterRow.ts';

/** The widest cell that names a Pod, em. */
const NAMED_WIDTH_MAX = 3.8;
/** The widths of the bars of a Pod and of a node, whose meters have to fit into a node, em. */
const POD_BAR_WIDTH = 7.5;
const NODE_BAR_WIDTH = 8.5;
const SHORTFALL = { hue: 0, look: 'over', texts: [] } as const;

/** Returns an amount with the unit that a manifest leaves out. */
export function withUnit({ text }: Amount, resource: string): string {
  return /(?:^|\.)cpu$/.test(resource) ? `${text} CPU` : text;
}

/** Returns whether a quota's resource is a number of Pods. */
export const countsPods = (resource: string): boolean => /^(?:count\/)?pods$/.test(resource);

interface QuotaUse extends Shares {
  readonly resource: string;
  readonly hard: Amount;
}

/** Returns the meter of a quota, with the objects that it has refused. */
export function quotaMeter(
  { resource, hard, total, users }: QuotaUse,
  refused: (Named & { readonly count: number; readonly asked: Amount }) | undefined,
  t: Say,
): Meter {
  const count = refused?.count ?? 0;
  const asked = count * (refused?.asked.value ?? 0);
  const end = Math.max(hard.value, total.value + asked);
  const isCounted = !/cpu|memory|storage/.test(resource) && end <= CELLS_MAX;
  const isJoined = users.length + count > CELLS_MAX || (!isCounted && countsPods(resource));
  const asking = refused
    ? isJoined
      ? [partOf(refused, asked, 'asked')]
      : Array.from({ length: count }, () =>
          partOf(refused, refused.asked.value, 'asked', refused.asked.text),
        )
    : [];
  // Counted cells are alike: each has only its workload's letter.
  const parts = [...partsOf(users, isJoined), ...asking].map((part) =>
    isCounted ? { ...part, texts: part.texts.slice(-1) } : part,
  );
  const listed = users.reduce((sum, { amount }) => sum + amount.value, 0);
  const unlisted: Part = { amount: total.value - listed, hue: 0, look: 'taken', texts: [] };
  const scale = isCounted ? UNIT_WIDTH : barScale(hard.value, end);
  return {
    is: 'meter',
    flag: t('atMost', { amount: withUnit(hard, resource) }),
    allows: 'less',
    rows: [meterRow(unlisted.amount > 0 ? [unlisted, ...parts] : parts, hard.value, scale)],
    total: countsPods(resource)
      ? t('quota.podsExist', { count: total.value })
      : t('quota.taken', { amount: withUnit(total, resource) }),
    ...(refused && { lack: t('quota.refused', { count }) }),
  };
}

/** Returns the meter of one value against the bound of a LimitRange. */
export function boundMeter(
  { required, subject }: RulingOf<'limitBound'>,
  amount: Amount,
  beyond: Amount,
  t: Say,
): Meter {
  const isRatio = required.bound === 'ratio';
  const say = (one: Amount) => (isRatio ? `${one.text}×` : withUnit(one, required.resource));
  const wall = required.amount.value;
  const own = partOf(subject, amount.value, 'asked', say(amount));
  const isLeast = required.bound === 'min';
  const parts = isLeast ? [own, { ...SHORTFALL, amount: beyond.value }] : [own];
  const row = meterRow(parts, wall, barScale(wall, amount.value));
  return {
    is: 'meter',
    flag: t(isLeast ? 'atLeast' : 'atMost', { amount: say(required.amount) }),
    allows: isLeast ? 'more' : 'less',
    rows: [row],
    ...(row.before[0]?.text !== own.texts[0] && {
      total: `${shortNameOf(subject)}: ${say(amount)}`,
    }),
    lack: t(isLeast ? 'short' : 'tooMuch', { amount: say(beyond) }),
  };
}

interface Readiness {
  readonly required: number;
  readonly ready: number;
  readonly pods: readonly Named[];
}

/** Returns the meter of a disruption budget. `evicted` is the key of the Pod that was to go. */
export function budgetMeter(
  { required, ready, pods }: Readiness,
  evicted: string | undefined,
  t: Say,
): Meter {
  const end = Math.max(required, ready);
  const isCounted = end <= CELLS_MAX && pods.length === ready;
  const widest = Math.max(0, ...pods.map((pod) => textWidth(shortNameOf(pod), 1) + 1));
  const unit = end <= CELLS_MAX / 2 && widest <= NAMED_WIDTH_MAX ? NAMED_WIDTH_MAX : UNIT_WIDTH;
  const rowOf = (label: string, some: readonly Named[], count: number) => {
    const missing = Math.max(0, required - count);
    const whole = some[0] && { ...partOf(some[0], count, 'taken'), texts: [String(count)] };
    const parts: readonly Part[] = isCounted
      ? [
          ...some.map((pod) => partOf(pod, 1, 'taken')),
          ...Array.from({ length: missing }, () => ({ ...SHORTFALL, amount: 1 })),
        ]
      : [...(whole ? [whole] : []), { ...SHORTFALL, amount: missing }];
    const row = meterRow(parts, required, isCounted ? unit : barScale(required, end));
    return { label, ...row, ...(missing > 0 && { lack: t('budget.short', { count: missing }) }) };
  };
  const staying = pods.filter(({ key }) => key !== evicted);
  const after = ready - (pods.length - staying.length);
  return {
    is: 'meter',
    flag: t('budget.atLeast', { count: required }),
    allows: 'more',
    rows: [
      rowOf(t('budget.now'), pods, ready),
      ...(evicted === undefined ? [] : [rowOf(t('budget.ifEvicted'), staying, after)]),
    ],
  };
}

/** Returns a thin bar, with its amount in the longer of its two parts. */
function usageRow(used: Amount, resource: string, wall: number, scale: number): MeterRow {
  const texts = [withUnit(used, resource), used.text];
  const isLong = used.value > wall / 2;
  const own: Part = { amount: used.value, hue: 0, look: 'usage', texts: isLong ? texts : [] };
  const rest: Part = {
    amount: Math.max(0, wall - used.value),
    hue: 0,
    look: 'idle',
    texts: isLong ? [] : texts,
  };
  return meterRow([own, rest], wall, scale);
}

/** Returns the meter of a node's requests. Its usage is drawn on the same scale if that would have left room for the Pod. */
export function roomMeter(
  { required: { resource, asked }, subject }: RulingOf<'room'>,
  { allocatable, requested, short, used }: RulingOf<'room'>['found']['nodes'][number],
  t: Say,
): Meter {
  const wall = allocatable.value;
  const scale = Math.min(
    barScale(wall, requested.total.value + asked.value),
    NODE_BAR_WIDTH / wall,
  );
  const own = partOf({ ...subject, key: subject.workload }, asked.value, 'asked', asked.text);
  const parts = [...partsOf(requested.users, true), own];
  const lack = t('short', { amount: withUnit(short, resource) });
  const meter = { is: 'meter', flag: withUnit(allocatable, resource), allows: 'less' } as const;
  const requests = meterRow(parts, wall, scale);
  if (!used || used.value + asked.value > wall) return { ...meter, rows: [requests], lack };
  return {
    ...meter,
    rows: [
      { label: t('room.requested'), ...requests },
      { label: t('room.used'), ...usageRow(used, resource, wall, scale), lack },
    ],
  };
}

/** Returns the meter of a container that was killed: its usage had reached the wall. */
export function memoryMeter({ required, found, subject }: RulingOf<'memoryLimit'>, t: Say): Meter {
  const wall = required.limit.value;
  const scale = POD_BAR_WIDTH / wall;
  const { request } = found;
  const requested = request && {
    ...partOf(subject, request.value, 'taken'),
    texts: [request.text],
  };
  return {
    is: 'meter',
    flag: t('atMost', { amount: required.limit.text }),
    allows: 'less',
    rows: [
      ...(requested ? [{ label: t('room.requested'), ...meterRow([requested], wall, scale) }] : []),
      { label: t('room.used'), ...usageRow(required.limit, 'memory', wall, scale) },
    ],
  };
}
