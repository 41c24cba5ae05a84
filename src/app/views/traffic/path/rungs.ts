import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import type { PathEntry, PathSetting } from '../../../../protocol/requestPath.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { leftOut } from './assumed.ts';
import type { Plan } from './Plan.ts';

/** A rule of the list, or `thin` rungs for a run of rules, not to scale. */
export interface Rung {
  readonly entry: PathEntry;
  readonly box: Rect;
  readonly thin: number;
}

/** The distance between thin rungs. */
export const THIN_STEP = 7;

/** This many rules take all thin rungs. */
const THIN_FULL = 15_000;

/** Returns the entries that fit: the first ones if the match is among them, else the first and the match. */
function fitting({ entries, own }: PathSetting, most: number): readonly PathEntry[] {
  const isShort = entries.every((e) => e.rule);
  if (!isShort || entries.length <= most) return entries;
  if (own >= 0 && own < most) return entries.slice(0, most);
  if (own < 0) return [entries[0]!, ...leftOut(1, entries.length - 1)];
  return [entries[0]!, ...leftOut(1, own - 1), entries[own]!];
}

/** Returns the rules that a packet passes in the userspace mode, as one run. */
function passed({ entries, own }: PathSetting): readonly PathEntry[] {
  return leftOut(0, own < 0 ? entries.reduce((sum, e) => sum + e.count, 0) : own);
}

/** Returns the rungs of a setting's list, from the top. */
export function rungsOf(setting: PathSetting, { ladder }: Plan): readonly Rung[] {
  const { mode, own } = setting;
  const { listsRules, relays } = traitsOf(mode);
  if (!listsRules) return [];
  const { first, step } = ladder;
  let { y } = first;
  return (relays ? passed(setting) : fitting(setting, ladder.rungs)).map((entry) => {
    const share = Math.min(1, 0.2 + (0.8 * entry.count) / THIN_FULL);
    const most = own >= 0 && entry.index > own ? 2 : Math.max(4, Math.round(ladder.thin * share));
    const thin = entry.rule ? 0 : Math.min(entry.count, most);
    const height = thin > 0 ? thin * THIN_STEP - 2 : first.h;
    const width = relays ? Math.round(first.w * 0.6) : first.w;
    const box = { ...first, y, w: width, h: height };
    y += height + step - first.h;
    return { entry, box, thin };
  });
}
