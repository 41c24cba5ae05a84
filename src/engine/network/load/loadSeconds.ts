import type { PMap } from '../../sim/PMap.ts';
import { HISTORY_US } from '../../sim/sampling.ts';
import { SECOND } from '../../sim/time.ts';
import type { LoadCall } from './LoadCall.ts';
import { isFailure } from './LoadCall.ts';

/** Number of seconds that each series keeps. */
export const SECONDS_KEPT = 300;

/** Number of response times that a second keeps. */
const TIMES_KEPT = 200;

/** The calls of one client to one host, under the same conditions. */
interface Series {
  readonly client: string;
  readonly host: string;
  /** As in `LoadCall`. */
  readonly mode: string;
  readonly keepAlive: boolean;
}

/** The calls of a series that ended in one second of the clock. */
export interface LoadSecond extends Series {
  /** When the first of them ended, µs. */
  readonly at: number;
  /** Response times of successful calls, without name resolution and the hop between nodes, µs. */
  readonly us: readonly number[];
  /** Successful calls by the Pod's IP, and failed ones by reason: `refused`, `HTTP 503`. */
  readonly answered: Readonly<Record<string, number>>;
  readonly failed: Readonly<Record<string, number>>;
  /** The duration of kube-proxy's full sync in this mode, µs; 0 if unknown. */
  readonly syncUs: number;
}

function keyOf({ client, host, mode, keepAlive }: Series, second: number): string {
  return [client, host, mode, keepAlive, String(second).padStart(12, '0')].join('|');
}

function plusOne(counts: LoadSecond['failed'], key: string): LoadSecond['failed'] {
  return { ...counts, [key]: (counts[key] ?? 0) + 1 };
}

/** A series keeps its last seconds when it ends. It is removed when a much later one begins. */
function prune(all: PMap<string, LoadSecond>, series: Series, now: number): void {
  const second = Math.floor(now / SECOND);
  const old: string[] = [];
  all.range(keyOf(series, 0), keyOf(series, second - SECONDS_KEPT), (_, key) => void old.push(key));
  if (!all.has(keyOf(series, second - 1)))
    for (const key of all.keys()) if (all.get(key)!.at < now - HISTORY_US) old.push(key);
  for (const key of old) all.delete(key);
}

/** Adds a call that has just ended to its second. `us` is its response time. */
export function addToSecond(
  all: PMap<string, LoadSecond>,
  series: Series,
  call: LoadCall,
  { us, syncUs }: { readonly us: number; readonly syncUs: () => number },
): void {
  const at = call.at + call.us;
  const key = keyOf(series, Math.floor(at / SECOND));
  if (!all.has(key)) prune(all, series, at);
  const old = all.get(key) ?? { ...series, at, us: [], answered: {}, failed: {}, syncUs: syncUs() };
  if (isFailure(call)) {
    const reason = call.status > 0 ? `HTTP ${call.status}` : call.outcome;
    all.set(key, { ...old, failed: plusOne(old.failed, reason) });
    return;
  }
  const times = old.us.length < TIMES_KEPT ? [...old.us, us] : old.us;
  all.set(key, { ...old, us: times, answered: plusOne(old.answered, call.endpoint) });
}
