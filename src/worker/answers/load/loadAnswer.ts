import { SPIKE_FACTOR } from '../../../engine/api/loadLimits.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { LoadCall } from '../../../engine/network/load/LoadCall.ts';
import { rank, totalsOf } from '../../../engine/network/load/LoadCall.ts';
import { recordedOutcome } from '../../../protocol/outcome.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import type { EndlessLoad, LoadAnswer, LoadResult } from '../../../protocol/load.ts';
import { RECENT_US } from '../../simulated/RecentCalls.ts';
import { recentLegs } from './recentLegs.ts';

/** Sorts the requests without an answer after every status. */
const order = ({ status }: LoadResult): number => (status < 0 ? 1000 : status);

/** Returns the results of the cluster's endless load. */
export function endlessLoad(cluster: Cluster): EndlessLoad | undefined {
  const loads = endlessLoads(cluster);
  const run = loads?.endless;
  if (!loads || !run) return undefined;
  const { request, startedAt, stoppedAt, spikeUntil = 0 } = run;
  const kept = loads.callsOf(run.source.ip);
  const until = stoppedAt ?? cluster.sim.now;
  const isRecent = (c: LoadCall): boolean => c.at + c.us > until - RECENT_US;
  const { byStatus } = totalsOf(kept, run.dropped);
  const results = Object.entries(byStatus).map(([status, calls]): LoadResult => {
    const own = kept.filter((c) => c.status === Number(status));
    const us = own.map((c) => c.us).sort((a, b) => a - b);
    const last = own.at(-1);
    return {
      status: Number(status),
      outcome: last && recordedOutcome(last.outcome, last.status),
      calls,
      recent: own.filter(isRecent).length,
      medianUs: rank(us, 50),
      p99Us: rank(us, 99),
      slowestUs: rank(us, 100),
    };
  });
  return {
    pod: run.pod?.key ?? '',
    address: request.url,
    rate: until < spikeUntil ? SPIKE_FACTOR * request.qps : request.qps,
    startedAt,
    stoppedAt: stoppedAt ?? 0,
    results: results.sort((a, b) => order(a) - order(b)),
  };
}

/** Returns the calls of the last seconds and the results of the endless load. */
export function loadAnswer(cluster: Cluster): LoadAnswer {
  return { now: cluster.sim.now, legs: recentLegs(cluster), load: endlessLoad(cluster) };
}
