import type { Cluster } from '../../engine/Cluster.ts';
import type { ProxySockets } from '../../engine/kubeproxy/ProxySockets.ts';
import type { ClientListener } from '../../engine/network/client/ClientListener.ts';
import type { Finding, NetTask } from '../../engine/network/client/NetTask.ts';
import type { Then } from '../../engine/network/client/Then.ts';
import type { KernelActor } from '../../engine/network/kernel/KernelActor.ts';
import { isSentAgain } from '../../engine/network/load/LoadRuns.ts';
import type { Flight } from '../../engine/network/path/Flight.ts';
import { flightFailure } from '../../engine/network/path/flightFailure.ts';
import type { ClientRef } from '../../engine/network/sockets/messages.ts';
import { parseKey } from '../../protocol/keys.ts';
import { answeredName } from './CallLog.ts';
import { callerOf } from './callerOf.ts';
import { RECENT_US } from './RecentCalls.ts';
import { usersLoadOf } from './usersLoadOf.ts';
import { hasFailed, type UserCall, WayTallies } from './WayTallies.ts';

/** Returns whether a task is a connection that a userspace kube-proxy has opened for a client. */
const isRelay = ({ what }: Then): boolean => what === 'ports.dialled' || what === 'ports.answered';

/**
 * Follows each request of the endless load through the calls that it causes, and counts their ways
 * when it ends. It is not part of the state, so a seek begins it anew.
 */
class UserRequests implements ClientListener {
  readonly tallies = new WayTallies();
  readonly #cluster: Cluster;
  /** The calls without a result, oldest first. A task is replaced in each step, but keeps its `then`. */
  readonly #open = new Map<Then, UserCall>();
  /** The Pod that last had an IP address, so that a deleted one still has its workload. */
  readonly #pods = new Map<string, { readonly uid: string; readonly workload: string }>();
  #aim = '';

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    cluster.fabric.listeners.push(this);
  }

  clear(): void {
    this.tallies.clear();
    this.#open.clear();
    this.#pods.clear();
  }

  sent(task: NetTask, flight: Flight): void {
    this.requested(task, flight);
  }

  requested(task: NetTask, flight: Flight): void {
    const call = this.#open.get(task.then) ?? this.#begin(task, flight);
    if (!call) return;
    const { end, packet } = flight;
    const failure = flightFailure(flight);
    const endpoint = failure?.is === 'policy' ? failure.ip : packet.dst;
    if (end.end === 'pod') this.#notePod(endpoint, end.machine, end.uid);
    call.failure = failure;
    call.endpoint = endpoint;
    call.workload = this.#pods.get(endpoint)?.workload ?? '';
    call.machine = end.end === 'host' || end.end === 'lost' ? end.machine : '';
    if (isRelay(task.then)) return;
    call.isLookup = task.phase === 'resolve';
    call.ip = call.isLookup ? task.server : task.ip;
    call.port = task.request.port;
    call.name = answeredName(task);
  }

  reported({ then }: NetTask, finding: Finding): void {
    const call = this.#open.get(then);
    if (!call) return;
    this.#open.delete(then);
    if (isRelay(then)) return;
    call.result = { outcome: finding.outcome, status: finding.response?.status ?? 0 };
    call.failure = finding.failure;
    if (then.what !== 'loads.done' && then.what !== 'loads.opened') return;
    const isOpening = then.what === 'loads.opened' && !hasFailed(call);
    if (!isOpening && !isSentAgain(then.data, finding))
      this.tallies.add(call, this.#cluster.sim.now);
  }

  /** Returns the call that a new task makes or carries on; undefined if no user has caused it. */
  #begin({ then, source }: NetTask, flight: Flight): UserCall | undefined {
    const isRequest = this.#isOfUsers(then);
    const parent = isRequest || this.#open.size === 0 ? undefined : this.#callerOf(then);
    if (!isRequest && !parent) return undefined;
    const { now } = this.#cluster.sim;
    if (isRequest) this.#dropBefore(now - RECENT_US);
    const entry = source.from === 'outside' ? (flight.hops[0]?.what ?? '') : '';
    const call = parent && isRelay(then) ? parent : newCall(now, entry);
    if (call !== parent) parent?.calls.push(call);
    this.#open.set(then, call);
    return call;
  }

  /** Returns whether a task is a request of the endless load. Another sender or address starts the counts anew. */
  #isOfUsers(then: Then): boolean {
    const run = usersLoadOf(this.#cluster.sim, then);
    if (!run) return false;
    // The same requests at another rate go on with the counts.
    const aim = `${run.source.ip} ${run.request.url}`;
    if (aim !== this.#aim) this.clear();
    this.#aim = aim;
    return true;
  }

  /** Returns the call for whose answer a server has begun a task. */
  #callerOf(then: Then): UserCall | undefined {
    const client = this.#clientOf(then);
    const task = client && this.#kernel(client.kernel).clients.state.tasks.get(client.task);
    return task && this.#open.get(task.then);
  }

  #clientOf(then: Then): ClientRef | undefined {
    if (then.what === 'containerd.dialled' || then.what === 'containerd.upstream')
      return 'packet' in then.data.client ? then.data.client.client : undefined;
    if (then.what === 'ingress.upstream' || then.what === 'gatewayProxy.upstream')
      return then.data.arrived.client;
    if (then.what !== 'ports.dialled' && then.what !== 'ports.answered') return undefined;
    const { state } = this.#cluster.sim.actor(then.actor).parts.get('ports') as ProxySockets;
    const key = then.what === 'ports.dialled' ? then.data.key : then.data;
    return state.connections.get(key)?.client.client;
  }

  #kernel(actor: number): KernelActor {
    return this.#cluster.sim.actor(actor) as KernelActor;
  }

  #notePod(ip: string, machine: string, uid: string): void {
    if (this.#pods.get(ip)?.uid === uid) return;
    const pod = callerOf(this.#cluster, machine, uid);
    if (pod) this.#pods.set(ip, { uid, workload: parseKey(pod.workload).fullName });
  }

  /** A task that ends with its process or its machine reports nothing. */
  #dropBefore(time: number): void {
    for (const [then, { at }] of this.#open) {
      if (at >= time) return;
      this.#open.delete(then);
    }
  }
}

function newCall(at: number, entry: string): UserCall {
  return {
    at,
    entry,
    ip: '',
    port: 0,
    name: '',
    endpoint: '',
    workload: '',
    machine: '',
    isLookup: false,
    failure: undefined,
    result: undefined,
    calls: [],
  };
}

const known = new WeakMap<Cluster, UserRequests>();

/** Returns the record of a cluster, and starts it at the first call. As a function, it stays out of the first download. */
export function userRequestsOf(cluster: Cluster): UserRequests {
  if (!known.has(cluster)) known.set(cluster, new UserRequests(cluster));
  return known.get(cluster)!;
}
