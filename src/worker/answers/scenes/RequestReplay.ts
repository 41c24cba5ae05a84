import { REVIEW } from '../../../engine/api/admissionregistration/reviewVerb.ts';
import type { ApiCall } from '../../../engine/api/Request.ts';
import { WRITE_TIMEOUT_US } from '../../../engine/api/writeTimeout.ts';
import type { RequestNote } from '../../../engine/apiserver/Witness.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { TraceRow } from '../../../engine/sim/Trace.ts';
import type { Run } from '../../run/Run.ts';
import { replayAround } from '../failover/replayAround.ts';

/** A request is followed for this long: a little longer than its client waits. */
const SPAN_US = WRITE_TIMEOUT_US + 2 * SECOND;

/** Names a request by a row of the trace: the request itself, or a message that it has caused. */
export interface RequestQuestion {
  readonly row: number;
}

/** Returns the request to an API server that has led to a row. */
function requestBehind({ sim, apiServers }: Cluster, n: number): TraceRow | undefined {
  const last = sim.trace.row(n, false);
  if (!last) return undefined;
  const servers = new Set(apiServers.map((s) => s.id));
  const from = last.at - SPAN_US;
  let wanted = last.id;
  // The trace lacks the timers in a chain of causes. A command of the user has only one request.
  let earliest: TraceRow | undefined;
  for (let r: TraceRow | undefined = last; r && r.at >= from; r = sim.trace.row(r.n - 1, false)) {
    if (r.root !== last.root || r.kind === 'work') continue;
    const isRequest = r.kind === 'request' && servers.has(r.to) && r.verb !== REVIEW;
    if (isRequest && r.id === wanted) return r;
    if (r.id === wanted) wanted = r.cause;
    if (isRequest && r.cause === r.root) earliest = r;
  }
  return earliest;
}

/** Repeats one request on a copy of the cluster, and reports its steps in the API server. */
export class RequestReplay {
  readonly cluster: Cluster;
  readonly request: TraceRow;
  readonly #copy: Run;
  #call: ApiCall | undefined;

  private constructor(run: Run, request: TraceRow) {
    this.request = request;
    this.#copy = replayAround(run, request.at - 1, Infinity);
    this.cluster = this.#copy.cluster;
  }

  /** Returns a replay just before the request; undefined if the trace has dropped it. */
  static of(run: Run, { row }: RequestQuestion): RequestReplay | undefined {
    const request = requestBehind(run.cluster, row);
    return request && new RequestReplay(run, request);
  }

  /** The program that has sent the request, or `Pod`. */
  get client(): string {
    if (this.request.pod) return 'Pod';
    return this.cluster.sim.actor(this.request.from).name.split('/')[1]!;
  }

  /** Passes the steps of the request to `take`. */
  witness(take: (note: RequestNote, call: ApiCall) => void): void {
    const server = this.cluster.apiServers.find((s) => s.id === this.request.to)!;
    server.apiServer.witness = (call, note) => {
      this.#recognize();
      if (call.id === this.#call?.id && call.client === this.#call.client) take(note, call);
    };
  }

  /** Runs the next step. Returns false when the request's time is over. */
  step(): boolean {
    const stepped = this.#copy.step(this.request.at + SPAN_US);
    this.#recognize();
    return stepped;
  }

  #recognize(): void {
    const { seq, what, data } = this.cluster.sim.current;
    if (seq === this.request.id && what === 'apiserver.request') this.#call = data as ApiCall;
  }
}
