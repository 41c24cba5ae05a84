import { HISTORY_BYTES } from '../../../engine/etcd/mvcc/SizeLimit.ts';
import type { PastRow } from '../../../protocol/rows.ts';
import type { KeyframeAt } from './Branch.ts';
import { before } from './Branch.ts';
import type { Preset } from '../../../engine/api/ClusterConfig.ts';

/** Maximum steps between keyframes within the last day. Replaying them takes about a second. */
export const GAP_STEPS = 80_000;

/** The dense part of the past: one day, in µs, or these steps where a large cluster takes more. */
const DAY_US = 86_400e6;
const DAY_STEPS = 22_000_000;

/** Number of older keyframes that are kept. */
const OLD_MAX = 8;

/** Number of newest keyframes that are never thinned, since most seeks go there. */
const RECENT = 16;

const gapOver = (k: readonly KeyframeAt[], i: number): number =>
  k[i + 1]!.stamp.step - k[i - 1]!.stamp.step;

/** Returns the index of the keyframe with the least loss, which is neither the first nor the last. */
function leastOf(k: readonly KeyframeAt[], loss: (i: number) => number): number {
  let least = 1;
  for (let i = 2; i < k.length - 1; i++) if (loss(i) < loss(least)) least = i;
  return least;
}

/** The gap that dropping a keyframe leaves, as a share of its distance from a step. */
const relativeGap = (k: readonly KeyframeAt[], i: number, step: number): number =>
  gapOver(k, i) / (Math.abs(step - k[i]!.stamp.step) + 1);

/** Bytes of past writes that the keyframes of the current branch may hold, and those of another. */
export const KEPT_BYTES = { current: 8 * HISTORY_BYTES, other: 3 * HISTORY_BYTES } as const;

/** Returns the bytes that a keyframe holds and the one before it does not: at most etcd's history. */
function ownBytes(k: readonly KeyframeAt[], i: number): number {
  const written = (k[i]!.marks.stored ?? 0) - (k[i - 1]!.marks.stored ?? 0);
  return Math.min(written, 2 * HISTORY_BYTES);
}

/**
 * Drops keyframes until they hold no more than some bytes, so that gaps grow with their age. Those
 * that hold next to nothing stay, such as the ones before a controller began to loop.
 */
export function withinBytes(all: readonly KeyframeAt[], max: number): readonly KeyframeAt[] {
  let k = all;
  while (k.length > 2) {
    const own = k.map((_, i) => (i === 0 ? 0 : ownBytes(k, i)));
    const sum = own.reduce((a, b) => a + b);
    if (sum <= max) break;
    const little = sum / k.length / 10;
    const { step } = k.at(-1)!.stamp;
    const loss = (i: number): number => (own[i]! < little ? Infinity : relativeGap(k, i, step));
    k = k.toSpliced(leastOf(k, loss), 1);
  }
  return k;
}

/**
 * Drops unneeded keyframes. Keeps one every `GAP_STEPS` within the last day, a few evenly spread
 * older ones, the first and the newest.
 */
export function thinned(all: readonly KeyframeAt[]): readonly KeyframeAt[] {
  const k = [...all];
  const newest = k.at(-1)!.stamp;
  for (let i = 1; i < k.length - RECENT;) {
    if (gapOver(k, i) <= GAP_STEPS) k.splice(i, 1);
    else i++;
  }
  for (;;) {
    const old = k.findLastIndex(
      ({ stamp }) => newest.step - stamp.step > DAY_STEPS || newest.at - stamp.at > DAY_US,
    );
    if (old <= OLD_MAX) return k;
    let least = 1;
    for (let i = 2; i < old; i++) if (gapOver(k, i) < gapOver(k, least)) least = i;
    k.splice(least, 1);
  }
}

/** Keyframes times nodes that are kept of a preset. A keyframe takes about 25 kB for each node. */
const PRESET_BUDGET = 15_000;

/**
 * Inserts a keyframe of a preset and keeps the budget. The first and the last one stay, and the one
 * from which Undo replays, before `changedAt`. Other gaps grow with their distance from the new one.
 */
export function withPresetKeyframe(
  old: readonly KeyframeAt[],
  made: KeyframeAt,
  { nodes }: Preset,
  changedAt: number,
): readonly KeyframeAt[] {
  const all = old.toSpliced(old.findLastIndex((k) => before(k.stamp, made.stamp)) + 1, 0, made);
  if (all.length <= 1 + Math.min(RECENT, PRESET_BUDGET / nodes)) return all;
  const undo = all.findLast((k) => k.stamp.at < changedAt);
  const loss = (i: number): number =>
    all[i] === made || all[i] === undo ? Infinity : relativeGap(all, i, made.stamp.step);
  return all.toSpliced(leastOf(all, loss), 1);
}

/** Spans of the past whose moments take longer to reach, because keyframes are far apart. */
export function thinSpans(k: readonly KeyframeAt[]): PastRow['thin'] {
  const spans: { from: number; until: number }[] = [];
  k.forEach(({ stamp }, i) => {
    const next = k[i + 1]?.stamp;
    if (!next || next.step - stamp.step <= GAP_STEPS) return;
    const last = spans.at(-1);
    if (last?.until === stamp.at) last.until = next.at;
    else spans.push({ from: stamp.at, until: next.at });
  });
  return spans;
}
