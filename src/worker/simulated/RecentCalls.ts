import type { Cluster } from '../../engine/Cluster.ts';
import type { ClientListener, IngressRoute } from '../../engine/network/client/ClientListener.ts';
import type { Finding, NetTask, Source } from '../../engine/network/client/NetTask.ts';
import type { KernelActor } from '../../engine/network/kernel/KernelActor.ts';
import type { End, Flight } from '../../engine/network/path/Flight.ts';
import type { ClientRef } from '../../engine/network/sockets/messages.ts';
import type { GatewayChoice } from '../../engine/network/sockets/PodServers.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { Verdict } from '../../protocol/outcome.ts';
import { recordedOutcome, verdictOf } from '../../protocol/outcome.ts';
import type { Leg } from '../../protocol/load.ts';
import { answeredName, droppedBy } from './CallLog.ts';
import { ipv4Number } from '../../engine/go/ip.ts';

/** How long a call counts. */
export const RECENT_US = 10 * SECOND;

/** A request over TCP, or an attempt to connect. */
export interface RecentCall {
  readonly at: number;
  readonly source: Source;
  /** The address that the client dialled, and the name that DNS answered for, or ''. */
  readonly ip: string;
  readonly port: number;
  readonly name: string;
  /** The address that it reached, after all translation. */
  endpoint: string;
  readonly gate: Leg['gate'];
  /** Where its first packet ended; undefined once it has a response. */
  end: End | undefined;
  verdict: Verdict;
  /** When it first had a verdict. */
  judgedAt: number | undefined;
  /** It only opened a connection, whose requests are calls of their own. */
  isOpening?: boolean;
  /** The route of an Ingress controller that received the call, or that sent it. */
  received?: IngressRoute;
  readonly forwarded: IngressRoute | undefined;
  /** What a Gateway chose for the call that it received, or for which it sent this one. */
  taken?: GatewayChoice;
  readonly passedOn: GatewayChoice | undefined;
  /** The Ingress controller or the Gateway that received it has called a backend. */
  hasBackendCall?: boolean;
}

function socketOf({ source, sport }: NetTask): number {
  return ipv4Number(source.ip) * 65_536 + sport;
}

/** Returns whether a result only says that a connection is open for the requests that follow. */
export function isOpening(task: NetTask, { outcome, response }: Finding): boolean {
  // A stand-in's call to a database is nothing but its connection.
  return !response && outcome === 'ok' && task.then.what !== 'containerd.dialled';
}

/** Returns whether a packet was lost at a node that is powered off now. */
export function isAtNodeOff({ fabric }: Cluster, end: End): boolean {
  return end.end === 'lost' && fabric.byName(end.machine)?.up === false;
}

/** Records the calls of the last seconds. It is not part of the state, so a seek begins it anew. */
export class RecentCalls implements ClientListener {
  static readonly #known = new WeakMap<Cluster, RecentCalls>();
  readonly #cluster: Cluster;
  #calls: RecentCall[] = [];
  /** The calls without a result, by their client's socket. */
  readonly #open = new Map<number, RecentCall>();

  /** Returns the record of a cluster. The first call starts it. */
  static of(cluster: Cluster): RecentCalls {
    const calls = this.#known.get(cluster) ?? new RecentCalls(cluster);
    this.#known.set(cluster, calls);
    return calls;
  }

  private constructor(cluster: Cluster) {
    this.#cluster = cluster;
    cluster.fabric.listeners.push(this);
  }

  /** Returns the calls that count now, oldest first. */
  all(): readonly RecentCall[] {
    const since = this.#cluster.sim.now - RECENT_US;
    return this.#calls.filter((c) => c.at > since && !c.isOpening);
  }

  clear(): void {
    this.#calls = [];
    this.#open.clear();
  }

  sent(task: NetTask, flight: Flight): void {
    if (task.phase === 'connect' && task.tries === 0) this.requested(task, flight);
  }

  requested(task: NetTask, flight: Flight): void {
    const { request, source, ip, then } = task;
    if (request.kind !== 'http' && request.kind !== 'dial') return;
    // A client that greets reports only the greeting's result, so its connection would wait for ever.
    const opening =
      task.phase !== 'connect' && 'greeting' in request && this.#open.get(socketOf(task));
    if (opening) opening.isOpening = true;
    const { now } = this.#cluster.sim;
    const policy = flight.end.end === 'dropped' ? droppedBy(flight) : undefined;
    const isUpstream = then.what === 'ingress.upstream' || then.what === 'gatewayProxy.upstream';
    const inbound = isUpstream ? this.#callOf(then.data.arrived.client) : undefined;
    if (inbound) inbound.hasBackendCall = true;
    const { end } = flight;
    const isHopeless = end.end === 'dropped' || isAtNodeOff(this.#cluster, end);
    const call: RecentCall = {
      at: now,
      source,
      ip,
      port: request.port,
      name: answeredName(task),
      endpoint: policy?.endpoint ?? flight.packet.dst,
      gate: !policy ? '' : policy.egress ? 'egress' : 'ingress',
      end,
      verdict: isHopeless ? 'failed' : 'waiting',
      judgedAt: isHopeless ? now : undefined,
      forwarded: inbound?.received,
      passedOn: then.what === 'gatewayProxy.upstream' ? then.data.choice : undefined,
    };
    if (now - (this.#calls[0]?.at ?? now) > 2 * RECENT_US) this.#dropBefore(now - RECENT_US);
    this.#calls.push(call);
    this.#open.set(socketOf(task), call);
  }

  routed(client: ClientRef, route: IngressRoute): void {
    const call = this.#callOf(client);
    if (call) call.received = route;
  }

  reported(task: NetTask, finding: Finding): void {
    const { outcome, response } = finding;
    const socket = socketOf(task);
    const call = this.#open.get(socket);
    if (!call) return;
    this.#open.delete(socket);
    if (response?.choice) call.taken = response.choice;
    if (response?.by && !call.received) call.endpoint = response.by;
    call.verdict = verdictOf(recordedOutcome(outcome, response?.status), response?.status);
    call.judgedAt ??= this.#cluster.sim.now;
    if (response) call.end = undefined;
    call.isOpening = isOpening(task, finding);
  }

  #callOf({ kernel, task }: ClientRef): RecentCall | undefined {
    const waiting = (this.#cluster.sim.actor(kernel) as KernelActor).clients.state.tasks.get(task);
    return waiting && this.#open.get(socketOf(waiting));
  }

  #dropBefore(time: number): void {
    this.#calls = this.#calls.filter((c) => c.at >= time);
    for (const [socket, call] of this.#open) if (call.at < time) this.#open.delete(socket);
  }
}
