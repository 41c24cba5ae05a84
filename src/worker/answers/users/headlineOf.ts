import { median } from '../../../engine/network/load/LoadCall.ts';
import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import type { LoadSecond } from '../../../engine/network/load/loadSeconds.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { percentOf } from '../../../protocol/percentOf.ts';
import type { UsersHeadline, UsersMark } from '../../../protocol/users.ts';
import type { Outage } from './outages.ts';
import { causeOfEnd, newestOutage, QUIET_US } from './outages.ts';

type Seconds = readonly LoadSecond[];

/** The number of seconds that give the present share of failures, and a median. */
const SHARE_SECONDS = 10;
const MEDIAN_SECONDS = 3;

/** Responses count as slow from this multiple of the first median. */
const SLOWER_FROM = 3;

/** Returns the median of the medians of some seconds; 0 if no request succeeded. */
export function medianOf(seconds: Seconds, times: 'us' | 'localUs' = 'us'): number {
  return median(seconds.filter((s) => s.succeeded > 0).map((s) => median(s[times])));
}

/** Returns the seconds whose slowest requests have ended too, or all if there is no such second. */
function completeOnes(seconds: Seconds, now: number): Seconds {
  const complete = seconds.filter(({ second }) => (second + 1) * SECOND + PATIENCE_US <= now);
  return complete.length > 0 ? complete : seconds;
}

/** Returns the median of the last seconds. */
export function presentMedian(seconds: Seconds, now: number): number {
  return medianOf(completeOnes(seconds.slice(-SHARE_SECONDS), now).slice(-MEDIAN_SECONDS));
}

/** Returns an outage's seconds. Its first and last have requests from outside of it, so they count only in a short one. */
function secondsOf({ from, to }: Outage, seconds: Seconds, now: number): Seconds {
  const all = seconds.filter(({ second }) => second * SECOND <= to && (second + 1) * SECOND > from);
  return completeOnes(all.length > 2 ? all.slice(1, -1) : all, now);
}

function failedPercent(seconds: Seconds): number {
  const failed = seconds.reduce((sum, s) => sum + s.failed, 0);
  const all = seconds.reduce((sum, s) => sum + s.succeeded, failed);
  return Math.max(1, percentOf(failed, all));
}

interface Course {
  readonly seconds: Seconds;
  readonly outages: readonly Outage[];
  readonly marks: readonly UsersMark[];
  readonly now: number;
  /** When the load has stopped; undefined while it runs. */
  readonly stoppedAt: number | undefined;
  /** Since when it has sent the same request in the same way. */
  readonly aimedAt: number;
}

/** Returns the first that applies: requests fail, are slow, have failed, or succeed. */
export function headlineOf({
  seconds,
  outages,
  marks,
  now,
  stoppedAt,
  aimedAt,
}: Course): UsersHeadline {
  const aimed = seconds.filter(({ second }) => (second + 1) * SECOND > aimedAt);
  if (aimed.length === 0) return { is: 'waiting' };
  const last = outages.at(-1);
  if (last && stoppedAt === undefined && now - last.seenUntil < QUIET_US) {
    const percent = failedPercent(secondsOf(last, seconds, now).slice(-SHARE_SECONDS));
    return {
      is: 'failing',
      percent,
      from: last.from,
      us: Math.min(now, last.seenUntil) - last.from,
    };
  }
  const firstUs = medianOf(aimed.filter((s) => s.succeeded > 0).slice(0, 2 * MEDIAN_SECONDS - 1));
  const times = firstUs > 0 ? presentMedian(aimed, now) / firstUs : 0;
  if (stoppedAt === undefined && times >= SLOWER_FROM)
    return { is: 'slower', times: Math.round(times), firstUs };
  const outage = newestOutage(outages, marks);
  if (!outage) return { is: 'good' };
  const { from, to } = outage;
  const percent = failedPercent(secondsOf(outage, seconds, now));
  const hasEnded = (stoppedAt ?? now) - to >= QUIET_US;
  return {
    is: 'failed',
    percent,
    from,
    us: to - from,
    cause: hasEnded ? causeOfEnd(outage, marks) : undefined,
  };
}
