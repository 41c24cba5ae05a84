import type { Cluster } from '../../../engine/Cluster.ts';
import { isFailure } from '../../../protocol/outcome.ts';
import { RECENT_US } from '../../simulated/RecentCalls.ts';

/** The recent errors of the browser's load. Times are in µs. */
export interface LoadErrors {
  readonly address: string;
  readonly startedAt: number;
  /** The load has run for at least as long as its requests count as recent. */
  readonly isFull: boolean;
  /** The recent requests, and those of them that failed. */
  readonly calls: number;
  readonly failed: number;
  /** When the last of these failures ended, or 0. */
  readonly failedAt: number;
}

/** Returns the recent errors of the browser's load, or undefined when none runs. */
export function loadErrors({ outside: { loads }, sim }: Cluster): LoadErrors | undefined {
  const run = loads.endless;
  if (!run || !loads.isEndlessRunning) return undefined;
  const since = sim.now - RECENT_US;
  const recent = loads.callsOf(run.source.ip).filter((c) => c.at + c.us > since);
  const failures = recent.filter((c) => isFailure(c.status));
  return {
    address: run.request.url,
    startedAt: run.startedAt,
    isFull: run.startedAt <= since,
    calls: recent.length,
    failed: failures.length,
    failedAt: Math.max(0, ...failures.map((c) => c.at + c.us)),
  };
}
