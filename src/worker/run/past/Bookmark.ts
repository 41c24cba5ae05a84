import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import type { Trace } from '../../../engine/sim/Trace.ts';
import { RECENT_US } from '../../simulated/RecentCalls.ts';
import type { Branch, KeyframeAt } from './Branch.ts';

/** The requests that count at a moment have all begun within this time before it. */
const REPLAYED_US = RECENT_US + PATIENCE_US;

/** An extra keyframe at the end of a lecture's step. It is never thinned out. */
export interface Bookmark extends KeyframeAt {
  readonly hasRecentCalls: boolean;
}

/** Returns the newest keyframe from which a replay up to a time has all of its recent calls and trace rows. */
export function nearestKeyframe(
  keyframes: readonly KeyframeAt[],
  bookmarks: readonly Bookmark[],
  at: number,
  trace: Trace,
): KeyframeAt {
  const periodic = keyframes.findLast((k) => k.stamp.at <= at - REPLAYED_US) ?? keyframes[0]!;
  const marked = bookmarks.findLast((k) => k.stamp.at <= at - (k.hasRecentCalls ? REPLAYED_US : 0));
  if (!marked || marked.stamp.step <= periodic.stamp.step) return periodic;
  const { caused } = periodic.marks;
  // Rows that later steps have overwritten must be made again.
  return caused === marked.marks.caused || trace.row(caused, false) ? marked : periodic;
}

/**
 * Returns the keyframe from which a seek replays. While users send requests, it replays those that
 * count, if the branch has `many` keyframes. In a preset, the one before may be minutes earlier.
 */
export function keyframeBefore(
  { keyframes, commands }: Branch,
  at: number,
  many: boolean,
): KeyframeAt | undefined {
  const last = commands.findLast(
    (c) => c.at <= at && (c.command.do === 'load' || c.command.do === 'stopLoad'),
  );
  const from = many && last?.command.do === 'load' ? at - REPLAYED_US : at;
  return keyframes.findLast((k) => k.stamp.at <= from) ?? keyframes[0];
}
