import { SPIKE_FACTOR } from '../../api/loadLimits.ts';
import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { SECOND } from '../../sim/time.ts';
import type { Finished, NetClients } from '../client/NetClients.ts';
import type { Finding, Source } from '../client/NetTask.ts';
import type { Then } from '../client/Then.ts';
import type { ResolverConfig } from '../dns/ResolverConfig.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import { modeName } from '../kernel/NodeRules.ts';
import { OTHER_NODE_US } from '../latency/responseTime.ts';
import type { Fabric } from '../path/Fabric.ts';
import { OUTSIDE } from '../path/Fabric.ts';
import type { CallTotals, LoadCall } from './LoadCall.ts';
import { addCall, totalsOf } from './LoadCall.ts';
import type { ObjectHistory } from './clusterChanges.ts';
import { addChanges } from './clusterChanges.ts';
import { fortioOutput } from './fortioOutput.ts';
import type { LoadSeconds } from './loadSeconds.ts';
import { addToSecond } from './loadSeconds.ts';
import type { LoadRequest } from './parseFortio.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { ipv4Number } from '../../go/ip.ts';
import type { Draft } from '../../sim/Draft.ts';
import type { HttpRequest } from '../client/NetRequest.ts';

/** fortio gives up on a request after this. Models: fhttp HTTPReqTimeOutDefaultValue */
export const PATIENCE_US = 3 * SECOND;

/** Number of calls kept per client for display. */
const KEPT = 1000;

const REPLACED_KEPT = 10;

/** The input of `fortio load`. */
export interface LoadOrder {
  readonly request: LoadRequest;
  readonly source: Source;
  readonly resolver: ResolverConfig;
  readonly then: Then;
}

/** What the loads of a node read from its other components. */
interface LoadNode {
  /** Returns the uid of the node's Pod that has an address. */
  readonly ownerOf: (ip: string) => string | undefined;
  readonly isOwn: (ip: string) => boolean;
}

/** A load under way. */
interface Run extends Omit<LoadOrder, 'then'> {
  /** Is absent for an endless load, which runs until it is stopped and is then kept for display. */
  readonly then?: Then;
  readonly stoppedAt?: number;
  /** Until then, further threads send between the run's own. */
  readonly spikeUntil?: number;
  /** The Pod that sends an endless load (`default/client`). The load stops when it is gone. */
  readonly pod?: { readonly key: string; readonly uid: string | undefined };
  /** Address of the host, once it is known. */
  readonly ip: string;
  readonly startedAt: number;
  /** Threads that still send. */
  readonly threads: number;
  readonly sockets: number;
  /** Its calls that are no longer kept. */
  readonly dropped?: CallTotals;
}

/** Returns a run whose totals can be changed without changing those of a keyframe. */
function copyOf(r: Run): Run {
  return { ...r, dropped: r.dropped && totalsOf([], r.dropped) };
}

interface Turn {
  readonly run: number;
  readonly thread: number;
  /** Requests that the thread has completed. */
  readonly sent?: number;
  /** When its request was due. */
  readonly at: number;
  /** The request is sent on a connection that was open before. */
  readonly reused?: true;
}

function key(a: number | string, b: number): string {
  return `${a} ${String(b).padStart(9, '0')}`;
}

/**
 * Returns whether a request is repeated, and counts as no failure, because the other side had closed
 * its kept connection.
 */
export function isSentAgain({ reused }: Turn, { outcome }: Finding): boolean {
  return reused === true && outcome !== 'ok' && outcome !== 'timeout';
}

/** Derived: the last request of each load. */
const fetches = new WeakMap<LoadRequest, HttpRequest>();

/** Returns the request that a load sends on each new connection to an address. */
function fetchOf(load: LoadRequest, host: string): HttpRequest {
  const known = fetches.get(load);
  if (known?.host === host) return known;
  const to = { host, port: load.port, path: load.path, address: '', ipv4Only: true };
  const output = { quiet: true, include: false, file: '', writeOut: '', fail: false };
  const limits = { maxTimeUs: PATIENCE_US, connectTimeoutUs: 0 };
  const get = { kind: 'http', tool: 'curl', method: 'GET', headers: {} } as const;
  const request = { ...get, ...to, ...output, ...limits, ...load.line };
  fetches.set(load, request);
  return request;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'loads', LoadRuns> {}
}

/**
 * Load generators at work on a machine: each thread sends a request when it is due and the one before
 * has ended, on a new connection or on its own. Models: fortio.org/fortio/periodic
 */
export class LoadRuns implements Part {
  readonly state = {
    next: 1,
    runs: new PMap<number, Draft<Run>>(),
    /** The connection that a thread keeps, by run and thread. */
    kept: new PMap<string, number>(),
    /** The newest calls by the client's address and their number. */
    calls: new PMap<string, LoadCall>(),
    count: 0,
    /** The number of each client's last call. */
    numbers: new PMap<string, number>(),
    /** A node has the seconds of its `fortio` runs. Those of the endless load are outside, so they survive a node. */
    record: new PMap() as LoadSeconds,
    /** The revision of etcd up to which that record has the cluster's changes. */
    revision: 0,
    /** The last endless loads that were replaced. Their requests may still be under way. */
    replaced: [] as readonly number[],
  };
  readonly handlers = {
    found: (f: Finished<number>) => this.#found(f),
    turn: (t: Turn) => this.#turn(t),
    opened: (f: Finished<Turn>) => this.#opened(f),
    done: (f: Finished<Turn>) => this.#done(f),
  };
  /** Returns the address that a host of an endless load has now, or ''. */
  hosts: (host: string) => string = () => '';
  /** Is undefined outside of the cluster. */
  node: LoadNode | undefined;
  /** Returns etcd's store, if the cluster has one. Is defined only outside of the cluster. */
  objects: (() => ObjectHistory | undefined) | undefined;
  readonly #actor: Actor;
  readonly #kernel: Kernel;
  readonly #clients: NetClients;
  readonly #fabric: Fabric;

  constructor(actor: Actor, kernel: Kernel, clients: NetClients, fabric: Fabric) {
    this.#actor = actor;
    this.#kernel = kernel;
    this.#clients = clients;
    this.#fabric = fabric;
    actor.addPart('loads', this);
  }

  onStop(how: StopKind): void {
    if (how !== 'power') return;
    this.state.runs.clear();
    this.state.kept.clear();
    this.state.calls.clear();
    this.state.record.clear();
  }

  /** Returns the newest calls of a client, oldest first. */
  callsOf(ip: string): readonly LoadCall[] {
    const found: LoadCall[] = [];
    this.state.calls.range(`${ip} `, `${ip}!`, (c) => void found.push(c));
    return found;
  }

  /** Starts a load run. Calls `then` with the program's output at its end. */
  begin(order: LoadOrder): void {
    this.#kernel.touched();
    const run = this.state.next++;
    const { host, connections } = order.request;
    const known = ipv4Number(host) >= 0 ? host : (order.resolver.hosts[host] ?? '');
    const startedAt = this.#actor.now;
    this.state.runs.set(run, { ...order, ip: known, startedAt, threads: connections, sockets: 0 });
    if (known !== '') return this.#start(run);
    const lookup = {
      kind: 'lookup',
      tool: 'dig',
      name: host,
      types: ['A'],
      port: 53,
      line: '',
      server: '',
    } as const;
    const request = { ...lookup, short: true, search: true };
    const then: Then = { actor: this.#actor.id, what: 'loads.found', data: run };
    this.#clients.begin({ request, source: order.source, resolver: order.resolver, then });
    return undefined;
  }

  /** Ends the runs of programs that were killed; their handlers are not called. */
  cancel(isKilled: (then: Then) => boolean): void {
    const { runs } = this.state;
    for (const run of runs.keys()) {
      const { then, request } = runs.get(run)!;
      if (!then || !isKilled(then)) continue;
      this.#kernel.touched();
      runs.delete(run);
      for (let thread = 0; thread < request.connections; thread++) this.#close(key(run, thread));
    }
  }

  #close(thread: string): void {
    const task = this.state.kept.get(thread);
    if (task !== undefined) this.#clients.close(task);
    this.state.kept.delete(thread);
  }

  /** The last endless load. */
  get endless(): Run | undefined {
    return this.state.runs.values().find((r) => !r.then);
  }

  get isEndlessRunning(): boolean {
    const run = this.endless;
    return run !== undefined && run.stoppedAt === undefined;
  }

  /** Starts an endless load; `pod` names the Pod that sends it. `dropEndless` comes first. */
  beginEndless(order: Omit<LoadOrder, 'then'> & Pick<Run, 'spikeUntil'>, pod?: string): void {
    this.#kernel.touched();
    const run = this.state.next++;
    const { host: ip, connections: threads } = order.request;
    const uid = this.node?.ownerOf(order.source.ip);
    const sender = pod === undefined ? {} : { pod: { key: pod, uid } };
    const startedAt = this.#actor.now;
    this.state.runs.set(run, { ...order, ...sender, ip, startedAt, threads, sockets: 0 });
    this.#start(run);
  }

  #endlessId(): number | undefined {
    const { runs } = this.state;
    return [...runs.keys()].find((run) => !runs.get(run)!.then);
  }

  /** Stops the endless load. Requests that are under way still count. */
  stopEndless(): void {
    const run = this.#endlessId();
    if (run === undefined) return;
    this.#kernel.touched();
    this.state.runs.change(run, (r) => ({ stoppedAt: this.#actor.now, ...r }));
  }

  /** Removes the endless load with its calls. Each thread closes its connection at its next step. */
  dropEndless(): void {
    const run = this.#endlessId();
    if (run === undefined) return;
    const { runs, calls } = this.state;
    const { ip } = runs.get(run)!.source;
    this.#kernel.touched();
    runs.delete(run);
    this.state.replaced = [...this.state.replaced.slice(1 - REPLACED_KEPT), run];
    for (const k of calls.keys()) if (k.startsWith(`${ip} `)) calls.delete(k);
  }

  #found({ data: run, finding }: Finished<number>): void {
    const r = this.state.runs.get(run);
    if (!r) return;
    const answers = finding.asked.at(-1)?.answer.answers ?? [];
    const ip = answers.find((a) => a.type === 'A')?.data ?? '';
    this.state.runs.set(run, { ...r, ip, startedAt: this.#actor.now });
    if (ip === '') this.#finish(run, `lookup ${r.request.host}: no such host\n`, 1);
    else this.#start(run);
  }

  /** Threads begin one after the other, so that requests come evenly. */
  #start(run: number): void {
    const { request, spikeUntil } = this.state.runs.get(run)!;
    const { connections, qps } = request;
    const factor = spikeUntil === undefined ? 1 : SPIKE_FACTOR;
    for (let thread = 0; thread < factor * connections; thread++) {
      const place = (thread % connections) + Math.floor(thread / connections) / factor;
      const us = qps === 0 ? 0 : Math.round((place * SECOND) / qps);
      const at = this.#actor.now + us;
      this.#actor.at(at, 'loads.turn', { run, thread, at } satisfies Turn);
    }
  }

  #turn(t: Turn): void {
    this.#kernel.touched();
    const r = this.state.runs.get(t.run);
    if (!r || r.stoppedAt !== undefined) return this.#close(key(t.run, t.thread));
    const { calls, connections, durationUs } = r.request;
    if (t.thread >= connections && t.at >= r.spikeUntil!) return this.#close(key(t.run, t.thread));
    const isOver = calls
      ? (t.sent ?? 0) * connections + t.thread >= calls
      : this.#actor.now >= r.startedAt + durationUs;
    if (isOver && r.then) return this.#leave(t, r);
    if (r.pod && this.node?.ownerOf(r.source.ip) !== r.pod.uid) {
      this.stopEndless();
      return this.#close(key(t.run, t.thread));
    }
    const then = (what: 'loads.opened' | 'loads.done', data = t): Then => ({
      actor: this.#actor.id,
      what,
      data,
    });
    const target = r.request;
    const kept = target.keepAlive ? this.state.kept.get(key(t.run, t.thread)) : undefined;
    if (kept !== undefined && this.#clients.isOpen(kept)) {
      const line = { path: target.path, headers: {} };
      const done = then('loads.done', { ...t, reused: true });
      return this.#clients.write(kept, line, done, { maxTimeUs: PATIENCE_US });
    }
    if (kept !== undefined) this.state.kept.delete(key(t.run, t.thread));
    const ip = r.then ? r.ip : this.hosts(target.host) || target.host;
    const run = this.state.runs.edit(t.run, copyOf)!;
    run.ip = ip;
    run.sockets++;
    const { source, resolver } = r;
    if (target.keepAlive) {
      const to = { host: ip, port: target.port, connectTimeoutUs: PATIENCE_US };
      const request = { kind: 'dial', ...to, keep: true } as const;
      this.#clients.begin({ source, resolver, request, then: then('loads.opened') });
      return undefined;
    }
    this.#clients.begin({
      source,
      resolver,
      request: fetchOf(target, ip),
      then: then('loads.done'),
    });
    return undefined;
  }

  #opened(f: Finished<Turn>): void {
    this.#kernel.touched();
    const t = f.data;
    const r = this.state.runs.get(t.run);
    if (!r || r.stoppedAt !== undefined) return this.#clients.close(f.task);
    if (f.finding.outcome !== 'ok') return this.#done(f);
    this.state.kept.set(key(t.run, t.thread), f.task);
    const then: Then = { actor: this.#actor.id, what: 'loads.done', data: t };
    const line = { path: r.request.path, headers: {} };
    return this.#clients.write(f.task, line, then, { maxTimeUs: PATIENCE_US });
  }

  #done({ data: t, finding }: Finished<Turn>): void {
    this.#kernel.touched();
    const { run, thread, sent = 0, reused } = t;
    const r = this.state.runs.get(run);
    if (!r) {
      if (this.state.replaced.includes(run) && !isSentAgain(t, finding))
        this.#outside.#recordEndless(this.#callOf(t, finding), reused === true);
      return this.#close(key(run, thread));
    }
    const hasLostKept = finding.outcome !== 'ok' && this.state.kept.delete(key(run, thread));
    if (hasLostKept && isSentAgain(t, finding)) return this.#turn({ run, thread, at: t.at, sent });
    const call = this.#note(r.source.ip, t, finding);
    this.#time(r, call, reused ? undefined : finding);
    const every = r.request.qps === 0 ? 0 : (r.request.connections * SECOND) / r.request.qps;
    const at = Math.max(this.#actor.now, Math.round(t.at + every));
    this.#actor.at(at, 'loads.turn', { run, thread, at, sent: sent + 1 } satisfies Turn);
    return undefined;
  }

  #callOf(t: Turn, f: Finding): LoadCall {
    const status = f.response?.status ?? -1;
    const endpoint = f.response?.by ?? f.endpoint ?? '';
    const us = this.#actor.now - t.at;
    const { dataplane = '', state } = this.#kernel;
    const mode = dataplane === state.rules?.mode ? modeName(state.rules) : dataplane;
    return { at: t.at, us, status, outcome: f.outcome, endpoint, mode };
  }

  #note(ip: string, t: Turn, f: Finding): LoadCall {
    const { state } = this;
    const call = this.#callOf(t, f);
    const number = (state.numbers.get(ip) ?? state.count) + 1;
    state.count++;
    state.numbers.set(ip, number);
    state.calls.setNext(key(ip, number), call);
    this.#drop(ip, key(ip, number - KEPT));
    return call;
  }

  /** Records a call's response time. `opened` is given if the call opened its connection. */
  #time({ source, ip, request, then }: Run, call: LoadCall, opened: Finding | undefined): void {
    // Without a handshake the wire is crossed half as often.
    const hop = this.node?.isOwn(call.endpoint) === false ? OTHER_NODE_US / (opened ? 1 : 2) : 0;
    const localUs = Math.max(0, call.us - hop - (opened?.resolvedUs ?? 0));
    const { keepAlive } = request;
    if (then)
      addToSecond(this.state.record, { client: source.ip, host: ip, keepAlive }, call, localUs);
    else this.#outside.#recordEndless(call, keepAlive, localUs);
  }

  get #outside(): LoadRuns {
    return this.objects
      ? this
      : (this.#actor.sim.find(`${OUTSIDE}/kernel`)!.parts.get('loads') as LoadRuns);
  }

  #recordEndless(call: LoadCall, keepAlive: boolean, localUs = call.us): void {
    this.#kernel.touched();
    const { state } = this;
    const second = addToSecond(state.record, { client: '', host: '', keepAlive }, call, localUs);
    // A client outside has no rules of its own.
    second.mode ||= this.#fabric.machines().findLast(({ up }) => up)?.kernel.dataplane ?? '';
    const objects = this.objects?.();
    if (!objects || objects.revision === state.revision) return;
    // A load of an earlier release has begun without a revision.
    if (state.revision > 0) addChanges(second.changes, objects, state.revision, this.#actor.now);
    state.revision = objects.revision;
  }

  /** Leaves the changes up to now out of the record, because no load has run meanwhile. */
  skipChanges(): void {
    this.#kernel.touched();
    this.state.revision = this.objects?.()?.revision ?? 0;
  }

  /** Removes a client's oldest call. The run that made it keeps it in its totals. */
  #drop(ip: string, oldest: string): void {
    const { calls, runs } = this.state;
    const call = calls.get(oldest);
    calls.delete(oldest);
    if (!call) return;
    for (const id of runs.keys()) {
      const r = runs.get(id)!;
      if (r.source.ip !== ip || call.at < r.startedAt) continue;
      addCall((runs.edit(id, copyOf)!.dropped ??= totalsOf([])), call);
    }
  }

  /** Ends a thread; the last one ends the program. */
  #leave(t: Turn, r: Run): void {
    this.#close(key(t.run, t.thread));
    this.state.runs.set(t.run, { ...r, threads: r.threads - 1 });
    if (r.threads > 1) return;
    const calls = this.callsOf(r.source.ip).filter((c) => c.at >= r.startedAt);
    const totals = totalsOf(calls, r.dropped);
    const tookUs = this.#actor.now - r.startedAt;
    this.#finish(t.run, fortioOutput(r.request, { calls, totals, sockets: r.sockets, tookUs }), 0);
  }

  #finish(run: number, text: string, exit: number): void {
    const { then, source } = this.state.runs.get(run)!;
    this.state.runs.delete(run);
    if (!then) return;
    const finding: Finding = {
      outcome: exit === 0 ? 'ok' : 'not found',
      asked: [],
      server: '',
      ip: '',
      localIP: source.ip,
      localPort: 0,
      printed: { text, exit },
      resolvedUs: 0,
      connectedUs: 0,
      totalUs: 0,
    };
    const { sim } = this.#actor;
    const done = { task: 0, data: then.data as never, finding };
    sim.schedule(sim.actor(then.actor), sim.now, then.what, done);
  }
}
