import { REVIEW } from '../../engine/api/admissionregistration/reviewVerb.ts';
import type { TracedReview } from '../../engine/apiserver/webhooks/traceReview.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { ClientListener, IngressRoute } from '../../engine/network/client/ClientListener.ts';
import type { Finding, NetTask } from '../../engine/network/client/NetTask.ts';
import type { KernelActor } from '../../engine/network/kernel/KernelActor.ts';
import type { Flight } from '../../engine/network/path/Flight.ts';
import type { ClientRef } from '../../engine/network/sockets/messages.ts';
import { memoize } from '../../engine/sim/memoize.ts';
import type { PMapRoot } from '../../engine/sim/PMap.ts';
import { PMap } from '../../engine/sim/PMap.ts';
import type {
  CallEnd,
  ObservedCall,
  ObservedCalls,
  RefusedCall,
  Unrouted,
} from '../read/ObservedCall.ts';
import { flightFailure } from '../../engine/network/path/flightFailure.ts';
import type { LastRequests } from '../read/Deciders.ts';
import { callerOf } from './callerOf.ts';
import type { SavedFailures } from './FailureLog.ts';
import { FailureLog } from './FailureLog.ts';
import { withRefusal } from './withRefusal.ts';
import type { SavedWrites } from './WriteLog.ts';
import { WriteLog } from './WriteLog.ts';

type Details = Partial<Pick<ObservedCall, 'endpoint' | 'policies'>>;

/** The calls of one Pod to one destination, by their end; the latest is first. */
type Calls = readonly ObservedCall[];

/** The log at one moment, as plain data. */
export interface SavedCalls {
  readonly calls: PMapRoot<string, Calls>;
  readonly unrouted: Unrouted | undefined;
  readonly last: LastRequests;
  readonly refused: readonly RefusedCall[];
  readonly writes: SavedWrites;
  readonly failures: SavedFailures;
}

/** Above this number of pairs of Pod and destination, the least recent quarter is dropped. */
const PAIRS_MAX = 4000;

/** Returns the key of a Pod's uid, a host and a port, which is 0 for a lookup. The same string is found fastest. */
const pairKey = memoize((uid) =>
  memoize((host) => {
    const byPort = new Map<number, string>();
    return (port: number): string => {
      if (!byPort.has(port)) byPort.set(port, port ? `${uid} ${host}:${port}` : `${uid} ${host}`);
      return byPort.get(port)!;
    };
  }),
);

const LOOKUPS: ReadonlySet<CallEnd> = new Set(['resolved', 'unresolved', 'dns dropped']);

/** Returns the NetworkPolicies that dropped a packet, and their direction. */
export function droppedBy(flight: Flight) {
  const failure = flightFailure(flight);
  if (failure?.is !== 'policy') return undefined;
  return {
    failure,
    policies: failure.policies,
    endpoint: failure.ip,
    egress: failure.direction === 'egress',
  };
}

/** Returns the full name that DNS answered for, or ''. */
export function answeredName({ asked }: NetTask): string {
  return asked.findLast((a) => a.answer.answers.length > 0)?.name ?? '';
}

/**
 * Records the connections and DNS lookups of Pods. It is not part of the state: a `Run` keeps it
 * in each keyframe, and it starts empty from a snapshot.
 */
export class CallLog implements ClientListener, ObservedCalls {
  static readonly #known = new WeakMap<Cluster, CallLog>();
  readonly writes: WriteLog;
  readonly failures: FailureLog;
  readonly #cluster: Cluster;
  readonly #calls = new PMap<string, Calls>();
  #unrouted: Unrouted | undefined;
  #last: LastRequests = {};
  #refused: readonly RefusedCall[] = [];
  #changes = 0;
  #acceptedAt = 0;

  /** Returns the log of a cluster. The first call starts it. */
  static of(cluster: Cluster): CallLog {
    const log = this.#known.get(cluster) ?? new CallLog(cluster);
    this.#known.set(cluster, log);
    return log;
  }

  private constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.writes = new WriteLog(cluster);
    this.failures = new FailureLog(cluster);
    cluster.fabric.listeners.push(this);
    cluster.sim.trace.onAnswer = (to, message) => {
      if (message.verb === REVIEW) return this.#noteReview(message.body as TracedReview);
      if (message.kind !== 'watch') this.failures.noteAnswer(to, message);
      if (message.kind !== 'lease') this.writes.note(to, message);
    };
  }

  get changes(): number {
    return this.#changes;
  }

  get acceptedAt(): number {
    return this.#acceptedAt;
  }

  get lastUnrouted(): Unrouted | undefined {
    return this.#unrouted;
  }

  get lastRequests(): LastRequests {
    return this.#last;
  }

  get refused(): readonly RefusedCall[] {
    return this.#refused;
  }

  all(): readonly ObservedCall[] {
    return this.#calls.values().flat();
  }

  save(): SavedCalls {
    return {
      calls: this.#calls.snap(),
      unrouted: this.#unrouted,
      last: this.#last,
      refused: this.#refused,
      writes: this.writes.save(),
      failures: this.failures.save(),
    };
  }

  load({
    calls,
    unrouted,
    last = {},
    refused = [],
    writes,
    failures,
  }: Partial<SavedCalls> = {}): void {
    this.writes.load(writes);
    this.failures.load(failures);
    if (calls) this.#calls.load(calls);
    else this.#calls.clear();
    this.#unrouted = unrouted;
    this.#last = last;
    this.#refused = refused;
    this.#changes++;
  }

  sent(task: NetTask, flight: Flight): void {
    const end = flight.end.end === 'noBackend' ? 'rejected' : flight.end.end;
    const dropped = end === 'dropped' ? droppedBy(flight) : undefined;
    const details = { endpoint: flight.packet.dst, policies: dropped?.policies };
    if (task.phase === 'resolve') {
      if (dropped) this.#note(task, 'dns dropped', details);
      return;
    }
    if (end === 'rejected') this.#last = { ...this.#last, rejected: task.ip };
    if (task.tries === 0 && task.asked.length > 0) this.#note(task, 'resolved');
    if (dropped) {
      const endpoint = flight.hops.at(-1)!.packet.dst;
      this.#note(task, dropped.egress ? 'egress' : 'ingress', { ...details, endpoint });
      this.#noteRefusal(task, dropped.failure);
    } else if (end === 'rejected') this.#note(task, end, details);
    else if (end !== 'pod' && end !== 'host') this.#note(task, 'lost', details);
  }

  answered(task: NetTask, accepted: boolean): void {
    if (task.ip === this.#last.rejected) this.#last = { ...this.#last, rejected: undefined };
    this.#note(task, accepted ? 'accepted' : 'refused');
  }

  reported(task: NetTask, finding: Finding): void {
    const { outcome, response, failure } = finding;
    this.failures.noteResult(task, finding);
    if (response) this.#noteResponse(task, response);
    if (failure?.is === 'forbidden' || (failure?.is === 'policy' && task.phase === 'connect'))
      this.#noteRefusal(task, failure);
    if (task.phase !== 'resolve' || (outcome !== 'ok' && outcome !== 'not found')) return;
    const isUnknown = answeredName(task) === '';
    this.#note(task, isUnknown ? 'unresolved' : 'resolved');
    if (isUnknown) this.#noteRefusal(task, { is: 'unknownName' });
  }

  unrouted(client: ClientRef, host: string, path: string): void {
    const from = this.#taskOf(client)?.source.ip ?? '';
    this.#unrouted = { host: host.replace(/:\d+$/, ''), path: path.replace(/\?.*/, ''), from };
  }

  /** A load and the calls of other Pods would replace a typed request before it is seen. */
  routed(client: ClientRef, { rewritten }: IngressRoute): void {
    if (rewritten && this.#taskOf(client)?.then.what !== 'loads.done')
      this.#last = { ...this.#last, rewritten };
    const task = this.#unrouted && this.#taskOf(client);
    if (!task || task.then.what === 'loads.done') return;
    if (task.source.from !== 'pod' || task.source.ip === this.#unrouted?.from)
      this.#unrouted = undefined;
  }

  #noteResponse(
    { request, source, then }: NetTask,
    { failure, choice }: NonNullable<Finding['response']>,
  ): void {
    const last = this.#last;
    if (failure && 'limit' in failure) this.#last = { ...last, tooLarge: failure };
    else if (failure?.is === 'noMatch' || failure?.is === 'noListener')
      this.#last = { ...last, unmatched: { ...failure, from: source.ip } };
    else if (last.tooLarge && 'body' in request) this.#last = { ...last, tooLarge: undefined };
    else if (last.unmatched?.from === source.ip && choice && then.what !== 'loads.done')
      this.#last = { ...last, unmatched: undefined };
  }

  #noteReview({ hook, answer }: TracedReview): void {
    const { name = '' } = hook;
    const { webhooks } = this.#last;
    const at = this.#cluster.sim.now;
    const failed = 'error' in answer ? { hook, error: answer.error, at } : undefined;
    if (failed ?? webhooks?.[name])
      this.#last = { ...this.#last, webhooks: { ...webhooks, [name]: failed } };
  }

  #taskOf({ kernel, task }: ClientRef): NetTask | undefined {
    return (this.#cluster.sim.actor(kernel) as KernelActor).clients.state.tasks.get(task);
  }

  #note(task: NetTask, end: CallEnd, details: Details = {}): void {
    const { source, request } = task;
    if (source.from !== 'pod' || request.kind === 'relay' || task.ip.startsWith('127.')) return;
    const isLookup = LOOKUPS.has(end);
    if (request.kind === 'echo' && !isLookup) return;
    const uid = this.#cluster.fabric.byName(source.machine)?.cni.ownerOf(source.ip);
    const host = 'host' in request ? request.host : request.name;
    const { ip, port } = isLookup ? { ip: '', port: 0 } : { ip: task.ip, port: request.port };
    const key = pairKey(uid ?? '')(isLookup ? host : ip)(port);
    const old = this.#calls.get(key) ?? [];
    const caller = old[0] ?? callerOf(this.#cluster, source.machine, uid ?? '');
    if (!caller) return;
    const last = this.#cluster.sim.now;
    const first = old.find((c) => c.end === end)?.first ?? last;
    const { endpoint = task.endpoint ?? '', policies = [] } = details;
    const { pod, podUid, workload, workloadUid } = caller;
    const name = answeredName(task);
    const calls: ObservedCall[] = [
      {
        pod,
        podUid,
        workload,
        workloadUid,
        host,
        name,
        ip,
        port,
        endpoint,
        end,
        policies,
        first,
        last,
        latest: true,
      },
    ];
    for (const c of old) if (c.end !== end) calls.push(c.latest ? { ...c, latest: false } : c);
    this.#calls.set(key, calls);
    if (old[0]?.end !== end) this.#changes++;
    if (end === 'accepted') this.#acceptedAt = last;
    if (this.#calls.size > PAIRS_MAX) this.#dropOldest();
  }

  #noteRefusal(task: NetTask, failure: RefusedCall['failure']): void {
    const refusal = { failure, name: answeredName(task) };
    this.#refused = withRefusal(this.#refused, this.#cluster, task, refusal);
  }

  #dropOldest(): void {
    const lastOf = (key: string): number => this.#calls.get(key)![0]!.last;
    const keys = this.#calls.keys().sort((a, b) => lastOf(a) - lastOf(b));
    for (const key of keys.slice(0, PAIRS_MAX / 4)) this.#calls.delete(key);
  }
}
