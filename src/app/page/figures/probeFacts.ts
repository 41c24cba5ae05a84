import { isFailure } from '../../../protocol/outcome.ts';
import type { PodInside } from '../../../protocol/podInside.ts';
import type { Leg, LoadAnswer } from '../../../protocol/load.ts';

/** The seconds of the chart. */
export const SECONDS = 30;
/** A Pod that got no request for this long gets none now, µs. */
const QUIET_US = 900_000;

/** The requests that had been answered at some time in a second of the cluster. */
interface Totals {
  readonly second: number;
  readonly good: number;
  readonly failed: number;
}

export interface ProbedPod {
  readonly name: string;
  readonly ready: boolean;
  /** The last results of its probe, oldest first. */
  readonly probes: readonly boolean[];
  readonly traffic: 'none' | 'good' | 'failed';
}

/** What the figure `probe` draws. */
export interface ProbeFacts {
  readonly pods: readonly ProbedPod[];
  readonly totals: readonly Totals[];
}

/** Returns the requests between two readings. */
export function barsOf(totals: readonly Totals[]): readonly Totals[] {
  return totals.slice(1).map(({ second, good, failed }, i) => ({
    second,
    good: good - totals[i]!.good,
    failed: failed - totals[i]!.failed,
  }));
}

/** A leg counts failures of the last ten seconds; they show only while requests still fail. */
function trafficOn(leg: Leg | undefined, isFailing: boolean): ProbedPod['traffic'] {
  if (!leg) return 'none';
  return leg.failed > 0 && isFailing ? 'failed' : 'good';
}

/** Combines the worker's answers with the last facts. */
export function probeFacts(
  { now, legs, load }: LoadAnswer,
  pods: readonly PodInside[],
  last: ProbeFacts | undefined,
): ProbeFacts {
  const calls = (failed: boolean): number =>
    (load?.results ?? [])
      .filter((r) => isFailure(r.status) === failed)
      .reduce((n, r) => n + r.calls, 0);
  const newest = { second: Math.floor(now / 1e6), good: calls(false), failed: calls(true) };
  const earlier = last?.totals ?? [];
  const isKnown = earlier.at(-1)?.second === newest.second;
  const totals = isKnown ? earlier : [...earlier.slice(-SECONDS), newest];
  const isFailing = newest.failed > (totals.at(-2)?.failed ?? 0);
  return {
    totals,
    pods: pods.map(({ name, ready, containers }) => {
      const leg = legs.find((l) => l.to.endsWith(`/${name}`) && now - l.last < QUIET_US);
      return {
        name,
        ready: ready > 0,
        probes: containers[0]?.probes[0]?.results ?? [],
        traffic: trafficOn(leg, isFailing),
      };
    }),
  };
}
