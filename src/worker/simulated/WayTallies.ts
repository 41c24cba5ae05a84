import type { Outcome } from '../../engine/network/client/NetTask.ts';
import type { RequestFailure } from '../../engine/network/sockets/RequestFailure.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { recordedOutcome, verdictOf } from '../../protocol/outcome.ts';
import type { EndReason } from '../../protocol/streams.ts';
import { RECENT_US } from './RecentCalls.ts';

/** Where a call went. */
export interface Target {
  /** The address that the client dialled, and the name that DNS answered for, or ''. */
  ip: string;
  port: number;
  name: string;
  /** The address that it reached after all translation, and the workload of that Pod, or ''. */
  endpoint: string;
  workload: string;
  /** The machine whose own process got it, or on the way to which it was lost; or ''. */
  machine: string;
}

/** A user's request, or a call that a server has made to answer it. */
export interface UserCall extends Target {
  readonly at: number;
  /** The node at which a request from outside came in, or ''. */
  readonly entry: string;
  /** It has not got beyond DNS, so its target is the name server. */
  isLookup: boolean;
  failure: RequestFailure | undefined;
  result: { readonly outcome: Outcome; readonly status: number } | undefined;
  readonly calls: UserCall[];
}

/** The calls of one second that took the same way, and ended their requests for the same reason or not at all. */
export interface Tally {
  /** Is undefined for the users' own requests. */
  readonly from: Target | undefined;
  readonly entry: string;
  /** Is the key of a Service if a proxy has found no Pod to call, and undefined for an unknown name. */
  readonly to: Target | string | undefined;
  readonly reason: EndReason | undefined;
  calls: number;
  last: number;
}

/** A call without a result counts as failed, because its user has given up. */
export function hasFailed({ result }: UserCall): boolean {
  if (!result) return true;
  return verdictOf(recordedOutcome(result.outcome, result.status), result.status) === 'failed';
}

/** Returns the call at which a failed request has ended. Its callers have only passed the error on. */
function endOf(call: UserCall): UserCall {
  const last = call.calls.at(-1);
  return last && hasFailed(last) ? endOf(last) : call;
}

function reasonOf({ failure, result, isLookup }: UserCall): EndReason {
  if (result && result.status > 0) return result.status;
  if (failure?.is === 'policy' || failure?.is === 'noEndpoints') return failure.is;
  if (!result || (isLookup && result.outcome === 'dns timeout')) return 'timeout';
  return recordedOutcome(result.outcome) as EndReason;
}

function targetOf({ ip, port, name, endpoint, workload, machine }: Target): Target {
  return { ip, port, name, endpoint, workload, machine };
}

type Way = Omit<Tally, 'calls' | 'last'>;

function keyOf(target: Way['to']): string | undefined {
  if (typeof target !== 'object') return target;
  return `${target.ip}:${target.port} ${target.endpoint} ${target.machine}`;
}

/** Counts the ways of the users' requests by the second in which they have ended. */
export class WayTallies {
  readonly #seconds = new Map<number, Map<string, Tally>>();

  /** Returns the tallies of the ten seconds up to a time. */
  recent(now: number): readonly Tally[] {
    const since = Math.floor((now - RECENT_US) / SECOND);
    return [...this.#seconds].flatMap(([second, all]) => (second > since ? [...all.values()] : []));
  }

  clear(): void {
    this.#seconds.clear();
  }

  add(request: UserCall, now: number): void {
    const tallies = this.#secondAt(now);
    const end = hasFailed(request) ? endOf(request) : undefined;
    const count = ({ from, entry, to, reason }: Way): void => {
      const key = `${keyOf(from) ?? entry}>${keyOf(to)} ${reason}`;
      let tally = tallies.get(key);
      if (!tally) {
        const kept = {
          from: from && targetOf(from),
          to: typeof to === 'object' ? targetOf(to) : to,
        };
        tallies.set(key, (tally = { ...kept, entry, reason, calls: 0, last: 0 }));
      }
      tally.calls++;
      tally.last = now;
    };
    const visit = (call: UserCall, from: UserCall | undefined): void => {
      const { entry, failure } = call;
      if (call !== end) {
        if (!call.isLookup) count({ from, entry, to: call, reason: undefined });
      } else if (failure?.is === 'noBackend') {
        count({ from, entry, to: call, reason: undefined });
        count({ from: call, entry: '', to: failure.service, reason: 'noEndpoints' });
      } else {
        const to = call.result?.outcome === 'not found' ? undefined : call;
        count({ from, entry, to, reason: reasonOf(call) });
      }
      for (const next of call.calls) visit(next, call);
    };
    visit(request, undefined);
  }

  #secondAt(now: number): Map<string, Tally> {
    const second = Math.floor(now / SECOND);
    if (!this.#seconds.has(second)) {
      for (const old of this.#seconds.keys())
        if (old < second - RECENT_US / SECOND) this.#seconds.delete(old);
      this.#seconds.set(second, new Map());
    }
    return this.#seconds.get(second)!;
  }
}
