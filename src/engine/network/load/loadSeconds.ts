import type { Draft } from '../../sim/Draft.ts';
import type { PMap } from '../../sim/PMap.ts';
import { SECOND } from '../../sim/time.ts';
import type { ClusterChange } from './clusterChanges.ts';
import type { LoadCall } from './LoadCall.ts';
import { isFailure, median } from './LoadCall.ts';

/** Number of seconds that the endless load keeps, and that each run of `fortio` keeps. */
const SECONDS_KEPT = 1800;
const FORTIO_SECONDS = 300;

/** Number of response times that a second keeps. */
const TIMES_KEPT = 1000;

/** After this many seconds, even a request that was sent again on a new connection has ended. */
const OPEN_SECONDS = 10;

/** Calls that are recorded together. */
export interface Series {
  /** The IPs that `fortio` calls from and to. Both are '' for the endless load, whoever sends it. */
  readonly client: string;
  readonly host: string;
  readonly keepAlive: boolean;
}

/** The calls of a series that were sent in one second of the clock, and have ended. */
export interface LoadSecond extends Series {
  readonly second: number;
  /** As in `LoadCall`. */
  readonly mode: string;
  /** By HTTP status, or else by outcome: `200`, `timeout`. */
  readonly results: Record<string, number>;
  readonly succeeded: number;
  readonly failed: number;
  /** When the first and the last failed call were sent, µs. */
  readonly firstFailed: number;
  readonly lastFailed: number;
  /** Response times of the first successful calls, µs. If the load goes on, only the median is kept. */
  readonly us: number[];
  /** The same without name resolution and the hop between nodes. */
  readonly localUs: number[];
  /** What the endless load has noticed when these calls ended. */
  readonly changes: ClusterChange[];
}

export type LoadSeconds = PMap<string, Draft<LoadSecond>>;

function keyOf({ client, host }: Series, second: number): string {
  return `${client}|${host}|${String(second).padStart(12, '0')}`;
}

let recent: { readonly series: Series; readonly second: number; readonly key: string } | undefined;

/** Like `keyOf`, but reuses the last key, because the same string is found faster than an equal one. */
function recentKeyOf(series: Series, second: number): string {
  if (
    recent?.second !== second ||
    recent.series.client !== series.client ||
    recent.series.host !== series.host
  )
    recent = { series, second, key: keyOf(series, second) };
  return recent.key;
}

/** Returns a second whose lists can be changed without changing those of a keyframe. */
function copyOf(s: LoadSecond): LoadSecond {
  const { results, us, localUs, changes } = s;
  return {
    ...s,
    results: { ...results },
    us: [...us],
    localUs: [...localUs],
    changes: [...changes],
  };
}

const onlyMedian = (us: number[]): number[] => (us.length > 1 ? [median(us)] : us);

/** Makes room for a new second. A series keeps its seconds when it ends, until a much later one begins. */
function prune(all: LoadSeconds, series: Series, second: number): void {
  const kept = series.client === '' ? SECONDS_KEPT : FORTIO_SECONDS;
  const old: string[] = [];
  all.range(keyOf(series, 0), keyOf(series, second - kept), (_, key) => void old.push(key));
  if (!all.has(keyOf(series, second - 1)))
    all.forEach((s, key) => void (s.second < second - SECONDS_KEPT && old.push(key)));
  for (const key of old) all.delete(key);
  all.change(keyOf(series, second - OPEN_SECONDS), (s) => ({
    ...copyOf(s),
    us: onlyMedian(s.us),
    localUs: onlyMedian(s.localUs),
  }));
}

/** Adds a call that has just ended to the second in which it was sent, and returns that second. */
export function addToSecond(
  all: LoadSeconds,
  series: Series,
  call: LoadCall,
  localUs: number,
): Draft<LoadSecond> {
  const second = Math.floor(call.at / SECOND);
  const key = recentKeyOf(series, second);
  if (!all.has(key)) {
    prune(all, series, second);
    const counts = { results: {}, succeeded: 0, failed: 0, firstFailed: 0, lastFailed: 0 };
    all.set(key, {
      ...series,
      second,
      mode: call.mode,
      ...counts,
      us: [],
      localUs: [],
      changes: [],
    });
  }
  const own = all.edit(key, copyOf)!;
  const result = call.status > 0 ? call.status : call.outcome;
  own.results[result] = (own.results[result] ?? 0) + 1;
  if (isFailure(call)) {
    own.firstFailed = own.failed++ === 0 ? call.at : Math.min(own.firstFailed, call.at);
    own.lastFailed = Math.max(own.lastFailed, call.at);
  } else if (own.succeeded++ < TIMES_KEPT) {
    own.us.push(call.us);
    own.localUs.push(localUs);
  }
  return own;
}
