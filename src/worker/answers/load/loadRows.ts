import type { LoadCall } from '../../../engine/network/load/LoadCall.ts';
import { rank } from '../../../engine/network/load/LoadCall.ts';
import type { LoadRuns } from '../../../engine/network/load/LoadRuns.ts';
import { inRange } from '../../../engine/network/netfilter/ranges.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { LoadRow } from '../../../protocol/networkAnswers.ts';
import { isFailure } from '../../../protocol/outcome.ts';
import type { ModePeriod } from '../../../protocol/usage.ts';
import type { Commanded } from './modePeriods.ts';
import { modePeriods, plainMode } from './modePeriods.ts';

/** The recent time window over which a mode's load is counted. */
const SPAN_US = 10 * SECOND;

/** Returns a period's last calls, without those that a switch at either end has disturbed. */
function callsIn(all: readonly LoadCall[], { since, mode }: ModePeriod, until: number): LoadCall[] {
  const within = all.filter((c) => c.at >= since && c.at + c.us <= until);
  const last = within.at(-1);
  if (!last || plainMode(last.mode) !== plainMode(mode)) return [];
  return within.filter((c) => c.mode === last.mode && c.at >= last.at - SPAN_US);
}

/** Separates Pods on the client's node from the others: the wire outweighs every mode's cost. */
function timesOf(calls: readonly LoadCall[], podCIDR: string): LoadRow['times'] {
  const answered = calls.filter((c) => !isFailure(c.status));
  return [true, false].flatMap((sameNode) => {
    const own = answered.filter((c) => inRange(podCIDR, c.endpoint) === sameNode);
    const us = own.map((c) => c.us).sort((a, b) => a - b);
    const times = { sameNode, p50: rank(us, 50), p90: rank(us, 90), p99: rank(us, 99) };
    return us.length > 0 ? [times] : [];
  });
}

function resultsOf(calls: readonly LoadCall[]): LoadRow['results'] {
  const results = new Map<string, LoadRow['results'][number]>();
  for (const c of calls) {
    const by = c.status > 0 ? c.endpoint : '';
    const failure = !isFailure(c.status) ? '' : c.status > 0 ? `HTTP ${c.status}` : c.outcome;
    const key = `${failure} ${by}`;
    results.set(key, { by, failure, calls: (results.get(key)?.calls ?? 0) + 1 });
  }
  return [...results].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, result]) => result);
}

function figuresOf(calls: readonly LoadCall[], podCIDR: string) {
  const starts = calls.map((c) => c.at);
  const spanUs = Math.max(...starts) - Math.min(...starts);
  return {
    mode: calls[0]!.mode,
    rate: spanUs > 0 ? ((calls.length - 1) * SECOND) / spanUs : 0,
    calls: calls.length,
    failed: calls.filter((c) => isFailure(c.status)).length,
    times: timesOf(calls, podCIDR),
    results: resultsOf(calls),
  };
}

function clientsOf(l: LoadRuns): readonly string[] {
  return [...new Set([...l.state.calls.keys()].map((key) => key.slice(0, key.indexOf(' '))))];
}

/** Returns the load generators' recent results, one row per Pod and period of a mode. */
export function loadRows(run: Commanded): readonly LoadRow[] {
  const { kernels, runtimes } = run.cluster;
  return kernels.flatMap(({ loads, machine }) =>
    clientsOf(loads).flatMap((ip) => {
      const all = loads.callsOf(ip);
      const podCIDR = runtimes.find((r) => r.machine === machine)?.cni.state.podCIDR ?? '';
      return modePeriods(run, machine).flatMap((period, i, periods) => {
        const next = periods[i + 1];
        const calls = callsIn(all, period, next?.since ?? Infinity);
        if (calls.length === 0) return [];
        return [{ ip, since: period.since, ended: !!next, ...figuresOf(calls, podCIDR) }];
      });
    }),
  );
}
