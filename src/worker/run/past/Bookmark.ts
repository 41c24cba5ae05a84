import type { Trace } from '../../../engine/sim/Trace.ts';
import { RECENT_US } from '../../simulated/RecentCalls.ts';
import type { KeyframeAt } from './Branch.ts';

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
  const periodic = keyframes.findLast((k) => k.stamp.at <= at - RECENT_US) ?? keyframes[0]!;
  const marked = bookmarks.findLast((k) => k.stamp.at <= at - (k.hasRecentCalls ? RECENT_US : 0));
  if (!marked || marked.stamp.step <= periodic.stamp.step) return periodic;
  const { caused } = periodic.marks;
  // Rows that later steps have overwritten must be made again.
  return caused === marked.marks.caused || trace.row(caused, false) ? marked : periodic;
}
