import type { Cluster } from '../../engine/Cluster.ts';
import type { LoadCall } from '../../engine/network/load/LoadCall.ts';
import { rank } from '../../engine/network/load/LoadCall.ts';
import type { LoadRuns } from '../../engine/network/load/LoadRuns.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { LoadRow } from '../../protocol/networkAnswers.ts';

/** The recent time window over which a mode's load is counted. */
const SPAN_US = 10 * SECOND;

function rowOf(ip: string, mode: string, all: readonly LoadCall[]): LoadRow {
  const until = all.at(-1)!.at;
  const calls = all.filter((c) => c.at >= until - SPAN_US);
  const us = calls.map((c) => c.us).sort((a, b) => a - b);
  const outcomes: Record<string, number> = {};
  const endpoints: Record<string, { ok: number; failed: number }> = {};
  for (const c of calls) {
    outcomes[c.outcome] = (outcomes[c.outcome] ?? 0) + 1;
    const e = (endpoints[c.endpoint] ??= { ok: 0, failed: 0 });
    if (c.outcome === 'ok') e.ok++;
    else e.failed++;
  }
  const rate = (calls.length * SECOND) / Math.max(SECOND, until - calls[0]!.at);
  const [p50, p90, p99] = [50, 90, 99].map((p) => rank(us, p)) as [number, number, number];
  return { ip, mode, rate, calls: calls.length, p50, p90, p99, outcomes, endpoints };
}

function clientsOf(l: LoadRuns): readonly string[] {
  return [...new Set([...l.state.calls.keys()].map((key) => key.slice(0, key.indexOf(' '))))];
}

/** Returns the load generators' recent results, one row per Pod and mode. */
export function loadRows(c: Cluster): readonly LoadRow[] {
  return c.kernels.flatMap(({ loads }) =>
    clientsOf(loads).flatMap((ip) => {
      const calls = loads.callsOf(ip);
      const modes = [...new Set(calls.map((x) => x.mode))];
      return modes.map((mode) =>
        rowOf(
          ip,
          mode,
          calls.filter((x) => x.mode === mode),
        ),
      );
    }),
  );
}
