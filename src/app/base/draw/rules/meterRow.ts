import type { Named, Share } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { shortPodName } from '../../../../protocol/podName.ts';
import { clamp } from '../../kit/geometry.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { textWidth } from '../../kit/textWidth.ts';
import { isSystem } from '../../stores/isSystem.ts';
import { workloadNamed } from '../../stores/workloads.ts';
import type { Cell, MeterRow } from './DrawnRule.ts';

/** More cells than this become one bar for each workload. */
export const CELLS_MAX = 8;
/** The width of a cell that counts one object, em. */
export const UNIT_WIDTH = 1.9;
/** The width of a whole bar, and the bounds of its part before the wall, em. */
const BAR = { whole: 16, least: 8, most: 11 };
/** A larger excess is not to scale; its amount is written below it. */
const EXCESS_WIDTH_MAX = 8;
const TEXT_MARGIN = 0.6;

/** An amount that is to be drawn. */
export interface Part extends Pick<Cell, 'hue' | 'look'> {
  readonly amount: number;
  /** Its cell shows the first that fits. */
  readonly texts: readonly string[];
}

/** Returns an object's name, shortened if it is that of a generated Pod. */
export function shortNameOf({ key, workload }: Named): string {
  return shortPodName(parseKey(key).name, parseKey(workload).name);
}

/** Returns the part of an object, in its workload's color. */
export function partOf(object: Named, amount: number, look: Part['look'], text = ''): Part {
  const { namespace, name } = parseKey(object.workload);
  if (isSystem(namespace)) return { amount, look, hue: 0, texts: [] };
  const { hue, letter } = workloadNamed(namespace, name);
  const own = shortNameOf(object);
  const texts = [...(text ? [`${own}: ${text}`] : []), own, name, letter];
  return { amount, look, hue, texts };
}

/** Returns the parts of a resource's users. Those of a workload are joined if there are many, and the cluster's own always. */
export function partsOf(users: readonly Share[], isJoined = users.length > CELLS_MAX): Part[] {
  const groups = groupedBy(users, ({ key, workload }) =>
    isSystem(parseKey(workload).namespace) ? '' : isJoined ? workload : key,
  );
  return [...groups.values()].map((group) => {
    const first = group[0]!;
    const sum = group.reduce((total, { amount }) => total + amount.value, 0);
    return group.length > 1
      ? partOf({ ...first, key: first.workload }, sum, 'taken')
      : partOf(first, sum, 'taken', first.amount.text);
  });
}

/** Returns the em for each unit of a bar that reaches `end`. */
export function barScale(wall: number, end: number): number {
  if (wall === 0) return EXCESS_WIDTH_MAX / (end || 1);
  return clamp((BAR.whole * wall) / Math.max(wall, end), BAR.least, BAR.most) / wall;
}

function cellOf({ hue, look, texts }: Omit<Part, 'amount'>, width: number): Cell {
  const text = texts.find((one) => textWidth(one, 1) + TEXT_MARGIN <= width) ?? '';
  return { width, text, hue, look };
}

/** Lays parts out one after the other, and cuts them at the wall. What is asked for beyond it is the excess. */
export function meterRow(parts: readonly Part[], wall: number, scale: number): MeterRow {
  const before: Cell[] = [];
  const beyond: Part[] = [];
  let room = wall;
  for (const part of parts) {
    const fitting = Math.min(part.amount, room);
    // Sums of fractions of a CPU are not exact.
    const isCut = fitting * scale > 1e-6;
    room -= fitting;
    if (isCut) before.push(cellOf(part, fitting * scale));
    if ((part.amount - fitting) * scale <= 1e-6) continue;
    const look = part.look === 'asked' ? 'over' : part.look;
    const rest = { ...part, look, amount: part.amount - fitting };
    beyond.push(isCut ? { ...rest, texts: [], hue: look === 'over' ? 0 : part.hue } : rest);
  }
  if (room * scale > 1e-6) before.push({ width: room * scale, text: '', hue: 0, look: 'free' });
  const excess = beyond.reduce((sum, { amount }) => sum + amount, 0);
  const most = scale === UNIT_WIDTH ? Infinity : EXCESS_WIDTH_MAX;
  const shrunk = Math.min(scale, most / excess);
  return { before, after: beyond.map((part) => cellOf(part, part.amount * shrunk)) };
}
