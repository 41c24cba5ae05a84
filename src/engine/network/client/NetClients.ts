import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { sendFailure } from '../path/flightFailure.ts';
import { readCapture } from '../capture/capturing.ts';
import type { DnsQuestion } from '../dns/Dns.ts';
import { DNS_PORT } from '../dns/Dns.ts';
import { NO_SUCH_NAME, NODE_DNS, NODE_DNS_US } from '../dns/nodeResolver.ts';
import type { ResolverConfig } from '../dns/ResolverConfig.ts';
import type { Hooked } from '../ebpf/connectHook.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import { connectionCosts } from '../latency/connectionCosts.ts';
import type { Flight } from '../path/Flight.ts';
import type { Origin } from '../path/Walker.ts';
import type { Arrived, ClientRef, DnsArrived, Returned } from '../sockets/messages.ts';
import type { HttpRequestLine } from '../sockets/PodServers.ts';
import { endsConnection, GREETING } from '../sockets/PodServers.ts';
import { resendUs, SYN_WAITS_US } from '../sockets/resend.ts';
import type { Outgoing, Sender } from '../sockets/Sender.ts';
import type { Handshake } from '../tls/handshake.ts';
import { clientHello, isClientHello, judgeHandshake } from '../tls/handshake.ts';
import {
  addressIn,
  asksAtOnce,
  attemptOf,
  inOrder,
  lookupEnd,
  queriedNames,
  questionsOf,
  questionText,
  withAnswers,
  searchOf,
  serverPort,
} from './dnsQuestions.ts';
import type { HostFetch } from './hostFetch.ts';
import { hostTask } from './hostFetch.ts';
import type { HttpRequest, KernelRequest } from './NetRequest.ts';
import type { Finding, Heard, NetTask, Outcome, Source } from './NetTask.ts';
import { icmpErrorFor } from './icmpErrorFor.ts';
import { requestLine } from './requestLine.ts';
import {
  arrivedAt,
  FIRST_PACKETS,
  firstData,
  hookSocket,
  httpArrivedAt,
  packetOf,
  questionArrivedAt,
  routedFrom,
  verdictOf,
} from './taskPackets.ts';
import type { Then } from './Then.ts';
import { clusterKeys } from '../../api/core/serviceaccount/token.ts';
import { ipv4Number } from '../../go/ip.ts';
import { exceededMtu } from './exceededMtu.ts';
import type { Draft } from '../../sim/Draft.ts';
import { draftOf, newTask, nextRound } from './NetTask.ts';
import { limitsLookup, Timeouts } from './Timeouts.ts';
import { taskFinding } from './taskFinding.ts';

/** The input of a client program. */
export interface NewTask {
  readonly request: KernelRequest;
  readonly source: Source;
  readonly resolver: ResolverConfig;
  readonly then: Then;
}

/** The argument of the handler `then`. */
export interface Finished<D = unknown> {
  readonly task: number;
  readonly data: D;
  readonly finding: Finding;
}

/** A request on its way, and how often it was sent before. */
interface Transmission {
  readonly task: number;
  readonly round: number;
  readonly method: string;
  readonly line: HttpRequestLine;
  readonly tries: number;
}

interface WriteOptions {
  readonly maxTimeUs?: number;
  readonly last?: boolean;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'clients', NetClients> {}
}

/**
 * Runs a machine's client programs: they resolve names by the search path, connect, send a request,
 * wait and retry, all with packets through the kernel.
 * Models: glibc resolv/res_query.c, linux net/ipv4/tcp_timer.c
 */
export class NetClients implements Part {
  readonly state = { next: 1, tasks: new PMap<number, NetTask>() };
  readonly handlers = {
    fetch: (d: HostFetch) => void this.begin(hostTask(this.#actor.machine, d)),
    answered: (r: Returned) => this.#answered(r),
    opened: (r: Returned) => this.#opened(r),
    response: (r: Returned) => this.#response(r),
    failed: (r: Returned) => this.#failed(r),
    closed: (r: Returned) => this.#closed(r),
    late: (r: Returned) => this.#late(r),
    deadline: (r: { task: number; of: 'connect' | 'all' }) => this.#deadline(r.task, r.of),
    overdue: (r: Returned) => this.#overdue(r),
    again: (d: Transmission) => this.#transmit(d),
  };
  readonly #actor: Actor;
  readonly #sender: Sender;
  readonly #kernel: Kernel;
  readonly #timeouts: Timeouts;

  constructor(actor: Actor, sender: Sender, kernel: Kernel) {
    this.#actor = actor;
    this.#sender = sender;
    this.#kernel = kernel;
    this.#timeouts = new Timeouts(actor);
    actor.addPart('clients', this);
  }

  rebuild(): void {
    this.#timeouts.rebuild(this.state.tasks.keys());
  }

  onStop(how: StopKind): void {
    if (how === 'power') for (const id of this.state.tasks.keys()) this.#remove(id);
  }

  /** Starts a client program and returns its id. Calls `then` when it ends. */
  begin(n: NewTask): number {
    this.#kernel.touched();
    const id = this.state.next++;
    const { request, resolver } = n;
    if (request.kind === 'capture') return readCapture(this.#sender.fabric, request, n, id);
    const { machine } = this.#actor;
    const ip = n.source.ip || (this.#sender.fabric.byName(machine)?.ip ?? '');
    const source = { from: n.source.from, machine: n.source.machine, ip };
    const costs = connectionCosts(this.#actor.prng);
    const server = attemptOf(request, resolver, 0)?.server ?? '';
    const task = newTask(
      { request, source, resolver, then: n.then, costs, server },
      this.#actor.now,
    );
    this.state.tasks.set(id, task);
    if ('host' in request) this.#beginFetch(id, task);
    else this.#sendQuery(id, task);
    return id;
  }

  /** Cancels a killed program; no handler is called. */
  cancel(id: number): void {
    this.#kernel.touched();
    this.#remove(id);
  }

  /** Whether a dialled connection is open and idle. */
  isOpen(id: number): boolean {
    return this.state.tasks.get(id)?.phase === 'open';
  }

  /**
   * Sends a request on a dialled connection. Calls `then` with the result, after `maxTimeUs` at the
   * latest (0 for no limit). The server closes the connection after the `last` request.
   */
  write(
    id: number,
    line: HttpRequestLine,
    then: Then,
    { maxTimeUs = 0, last = false }: WriteOptions = {},
  ): void {
    this.#kernel.touched();
    const t = this.state.tasks.get(id);
    if (t?.phase !== 'open' || t.request.kind !== 'dial') return;
    const request = last ? { ...t.request, keep: false } : t.request;
    this.#request(id, { ...t, request, then }, 'GET', line);
    if (maxTimeUs === 0) return;
    const late: Returned = { task: id, round: t.round + 1 };
    this.#timeouts.start(maxTimeUs, 'clients.overdue', late);
  }

  /** Closes a dialled connection and notifies the peer. */
  close(id: number): void {
    this.#kernel.touched();
    const t = this.state.tasks.get(id);
    this.#remove(id);
    if (!t || !('host' in t.request) || t.connectedUs === 0) return;
    const client = this.#ref(id, t);
    const outgoing = this.#outgoing(t, {
      packet: packetOf(t, t.request.port),
      flag: 'close',
      verb: 'FIN',
    });
    this.#sender.send(outgoing, 'sockets.finished', (f): Arrived => arrivedAt(f, client));
  }

  #beginFetch(id: number, task: NetTask): void {
    const { request, resolver } = task;
    if (!('host' in request)) return;
    const { host } = request;
    const given = request.kind === 'http' ? request.address : '';
    if (limitsLookup(request)) this.#timeouts.startDeadlines(id, request);
    const own = ipv4Number(host) >= 0 ? host : resolver.hosts[host];
    const known = given === '' ? own : given;
    if (typeof known !== 'string') this.#sendQuery(id, task);
    else this.#connect(id, task, known);
  }

  #ref(id: number, t: NetTask): ClientRef {
    const client = { kernel: this.#actor.id, task: id, round: t.round, costs: t.costs };
    if (t.then.what === 'webhookClient.fetched') Object.assign(client, { isReview: true });
    return t.handshake ? { ...client, ...verdictOf(t.handshake) } : client;
  }

  #outgoing(t: NetTask, o: Omit<Outgoing, 'origin' | 'costs'>): Outgoing {
    const { from, machine } = t.source;
    const origin: Origin = from === 'outside' ? { from } : { from, machine };
    const { packet, flag, verb, ttl, search, hooked } = o;
    return { origin, packet, flag, costs: t.costs, verb, ttl, search, hooked };
  }

  /** Queries a name server for the first name: IPv4 and IPv6 addresses in parallel. */
  #sendQuery(id: number, old: NetTask, names = queriedNames(old.request, old.resolver)): void {
    const t = draftOf(old);
    t.names = names;
    const attempt = attemptOf(t.request, t.resolver, t.tries);
    if (names.length === 0 || t.server === '') return this.#end(id, t, 'not found');
    if (!attempt) return this.#end(id, t, 'dns timeout');
    t.round++;
    t.server = attempt.server;
    t.askedAt = this.#actor.now;
    t.sport = this.#kernel.port();
    t.heard = [];
    const to = { protocol: 'udp', dst: t.server, dport: serverPort(t.request) } as const;
    const found = hookSocket(this.#sender.fabric, t, to, this.#actor.now);
    const hooked = found === 'aborted' ? undefined : found;
    t.peer = hooked?.lookup.backend;
    this.state.tasks.set(id, t);
    for (const q of questionsOf(t)) this.#question(id, t, q, hooked);
    this.#timeouts.start(attempt.waitUs, 'clients.late', { task: id, round: t.round });
    return undefined;
  }

  #question(id: number, t: NetTask, question: DnsQuestion, hooked?: Hooked): void {
    const { sport, source } = t;
    const { ip: dst, port: dport } = t.peer ?? { ip: t.server, port: serverPort(t.request) };
    const src = routedFrom(this.#sender.fabric, t, dst) ?? source.ip;
    const packet = { protocol: 'udp' as const, src, sport, dst, dport };
    const verb = questionText(question.type)(question.name);
    const client = this.#ref(id, t);
    const arrived = (f: Flight): DnsArrived => questionArrivedAt(f, client, question);
    const f = this.#sender.send(
      this.#outgoing(t, { packet, flag: 'open', verb, search: searchOf(t), hooked }),
      'sockets.udp',
      arrived,
    );
    for (const l of this.#sender.fabric.listeners) l.sent?.(t, f);
    this.#notDelivered(id, t, f);
    if (dst !== NODE_DNS || dport !== DNS_PORT || f.end.end !== 'noRoute') return;
    const answered: Returned = { task: id, round: t.round, question, answer: NO_SUCH_NAME };
    this.#actor.after(f.us + NODE_DNS_US, 'clients.answered', answered);
  }

  /** Reports an undelivered packet to its sender. */
  #notDelivered(id: number, t: NetTask, f: Flight): void {
    const failure = sendFailure(this.#sender.fabric, f, t.failure);
    if (failure !== t.failure) this.state.tasks.change(id, (task) => ({ ...task, failure }));
    const error = icmpErrorFor(this.#sender.fabric, t, f);
    if (!error) return;
    if ('ttl' in t.request) this.state.tasks.change(id, (task) => ({ ...task, icmp: { error } }));
    const why = error.reason === 'port' ? 'refused' : 'unreachable';
    this.#actor.after(error.us, 'clients.failed', { task: id, round: t.round, why });
  }

  #current(r: Returned): NetTask | undefined {
    const t = this.state.tasks.get(r.task);
    if (!t || t.round !== r.round) return undefined;
    // A response from another address than the requested one matches no socket.
    const asked = t.peer?.ip ?? (t.phase === 'resolve' ? t.server : t.ip);
    return r.from === undefined || r.from === asked ? t : undefined;
  }

  #answered(r: Returned): void {
    const t = this.#current(r);
    if (!t || !r.question || !r.answer || t.phase !== 'resolve') return;
    const heard = [...t.heard, { question: r.question, answer: r.answer }];
    if (heard.length === questionsOf(t).length) this.#resolve(r.task, t, heard);
    else this.state.tasks.set(r.task, { ...t, heard });
  }

  #resolve(id: number, old: NetTask, heard: readonly Heard[]): void {
    const t = withAnswers(old, heard, this.#actor.now);
    if (asksAtOnce(t.request)) return this.#end(id, { ...t, asked: inOrder(t) }, 'ok');
    const outcome = lookupEnd(t.request, heard, t.names.length <= 1);
    if (!outcome) return this.#sendQuery(id, t, t.names.slice(1));
    if (outcome !== 'ok' || !('host' in t.request)) return this.#end(id, t, outcome);
    t.resolvedUs = this.#actor.now - t.startedAt;
    return this.#connect(id, t, addressIn(heard)!);
  }

  #connect(id: number, resolved: NetTask, ip: string): void {
    const t = draftOf(resolved);
    const { request } = t;
    t.ip = ip;
    if (!('host' in request)) return;
    const { fabric } = this.#sender;
    t.sport = request.local?.port || this.#kernel.port();
    const to = { protocol: FIRST_PACKETS[request.kind].protocol, dst: ip, dport: request.port };
    const hooked = hookSocket(fabric, t, to, this.#actor.now);
    if (hooked === 'aborted') return this.#end(id, t, 'reset');
    t.peer = hooked?.lookup.backend;
    t.routedFrom = routedFrom(fabric, t, t.peer?.ip ?? ip);
    const mtu = exceededMtu(fabric, t);
    if (mtu) return this.#end(id, { ...t, icmp: { mtu } }, 'unreachable');
    t.phase = 'connect';
    t.tries = 0;
    if ('connectsOnly' in request && (!hooked || t.peer)) return this.#end(id, t, 'ok');
    if (!limitsLookup(request)) this.#timeouts.startDeadlines(id, request);
    return this.#syn(id, t, hooked);
  }

  /** Sends the first packet. `t` is a new copy, which it completes and stores. */
  #syn(id: number, t: Draft<NetTask>, hooked?: Hooked): void {
    if (!('host' in t.request)) return;
    t.round++;
    const client = this.#ref(id, t);
    const { protocol, verb, step } = FIRST_PACKETS[t.request.kind];
    const packet = packetOf(t, t.request.port, protocol);
    const ttl = 'ttl' in t.request ? t.request.ttl : undefined;
    const outgoing = this.#outgoing(t, { packet, flag: 'open', verb, ttl, hooked });
    const data = firstData(t);
    const f = this.#sender.send(outgoing, step, (x) =>
      data ? { ...arrivedAt(x, client), ...data } : arrivedAt(x, client),
    );
    const sent = draftOf(t);
    sent.endpoint = f.packet.dst;
    this.state.tasks.set(id, sent);
    for (const l of this.#sender.fabric.listeners) l.sent?.(t, f);
    this.#notDelivered(id, t, f);
    if (protocol !== 'tcp') return;
    const wait = SYN_WAITS_US[t.tries] ?? 0;
    this.#timeouts.start(wait, 'clients.late', { task: id, round: t.round });
  }

  #opened(r: Returned): void {
    const old = this.#current(r);
    if (old?.phase !== 'connect') return;
    const t = draftOf(old);
    // 0 would mean that it has not connected.
    t.connectedUs = Math.max(1, this.#actor.now - old.startedAt);
    for (const l of this.#sender.fabric.listeners) l.answered?.(t, true);
    const { request } = t;
    if (request.kind === 'http') {
      const first = request.handshake ? clientHello : requestLine;
      this.#request(r.task, t, request.method, first(request));
    } else if (r.ttl) this.#end(r.task, { ...t, icmp: { ttl: r.ttl } }, 'ok');
    else if (request.kind !== 'dial') this.#end(r.task, t, 'ok', r.response);
    else {
      this.#keepOpen(r.task, t);
      if (request.greeting) this.write(r.task, GREETING, t.then, request.greeting);
      else this.#report(r.task, t, 'ok');
    }
  }

  #request(id: number, old: NetTask, method: string, line: HttpRequestLine): void {
    if (!('host' in old.request)) return;
    const t = nextRound(old, 'exchange');
    this.state.tasks.set(id, t);
    this.#transmit({ task: id, round: t.round, method, line, tries: 0 });
  }

  /** Sends a request and retransmits it until it is delivered. */
  #transmit(d: Transmission): void {
    const t = this.#current(d);
    if (!t || !('host' in t.request)) return;
    const { path, headers, method } = d.line;
    const keep = t.request.kind === 'dial' ? t.request.keep : isClientHello(d.line);
    const client = this.#ref(d.task, t);
    const packet = packetOf(t, t.request.port);
    const verb = headers['Protocol'] ?? `${method ?? d.method} ${path}`;
    const outgoing = this.#outgoing(t, { packet, flag: 'data', verb });
    const f = this.#sender.send(outgoing, 'sockets.http', (x) =>
      httpArrivedAt(x, client, d.line, keep),
    );
    if (d.tries === 0 && t.request.kind === 'dial')
      for (const l of this.#sender.fabric.listeners) l.requested?.(t, f);
    const failure = sendFailure(this.#sender.fabric, f, t.failure);
    if (failure !== t.failure) this.state.tasks.set(d.task, { ...t, failure });
    if (!failure) return;
    const wait = resendUs(d.tries);
    if (wait === undefined) this.#end(d.task, t, 'timeout');
    else this.#actor.after(wait, 'clients.again', { ...d, tries: d.tries + 1 });
  }

  #response(r: Returned): void {
    const t = this.#current(r);
    if (!t || !r.response) return;
    if (t.request.kind === 'http' && t.request.handshake && !t.handshake) {
      const handshake = judgeHandshake(
        t.request,
        r.response,
        this.#actor.now,
        clusterKeys(this.#actor.sim).certificate,
      );
      return this.#greeted(r.task, { ...t, handshake }, t.request, handshake);
    }
    const outcome = r.response.status === 0 ? 'not http' : 'ok';
    if (t.request.kind === 'dial' && t.request.keep && !endsConnection(r.response)) {
      this.#keepOpen(r.task, t);
      this.#report(r.task, t, outcome, r.response);
    } else this.#end(r.task, t, outcome, r.response);
  }

  /** Sends the request after a handshake, or closes the connection. */
  #greeted(id: number, t: NetTask, request: HttpRequest, { failure, served }: Handshake): void {
    if (!failure && request.handshake === 'first')
      return this.#request(id, t, request.method, requestLine(request));
    this.state.tasks.set(id, t);
    if (served) this.close(id);
    this.#end(id, t, failure ? 'tls failed' : 'ok');
  }

  #failed(r: Returned): void {
    const t = this.#current(r);
    if (!t) return;
    const isReset = t.phase === 'connect' && r.from !== undefined;
    if (isReset) for (const l of this.#sender.fabric.listeners) l.answered?.(t, false);
    if (t.phase === 'resolve') this.#dnsFailed(r.task, t, r.why ?? 'refused');
    else if (t.phase === 'exchange') this.#end(r.task, t, 'reset');
    else this.#end(r.task, { ...t, failure: r.failure ?? t.failure }, r.why ?? 'refused');
  }

  /** Handles a close by the peer, before its response or while the connection is idle. */
  #closed(r: Returned): void {
    const t = this.#current(r);
    if (t?.phase === 'exchange') this.#end(r.task, t, 'closed');
    if (t?.phase !== 'open') return;
    const then = t.request.kind === 'dial' ? t.request.closed : undefined;
    if (then) this.#end(r.task, { ...t, then }, 'closed');
    else this.#remove(r.task);
  }

  #overdue(r: Returned): void {
    const t = this.#current(r);
    if (t) this.#end(r.task, t, 'timeout');
  }

  #late(r: Returned): void {
    const t = this.#current(r);
    if (!t) return;
    if (t.phase === 'resolve') this.#dnsFailed(r.task, t, 'timeout');
    else if (t.phase === 'connect') {
      const tries = t.tries + 1;
      if (tries >= SYN_WAITS_US.length) this.#end(r.task, t, 'timeout');
      else this.#syn(r.task, { ...t, tries });
    }
  }

  #dnsFailed(id: number, t: NetTask, why: Outcome): void {
    const unanswered = [...(t.unanswered ?? []), { server: t.server, why }];
    this.#sendQuery(id, { ...t, tries: t.tries + 1, unanswered }, t.names);
  }

  #deadline(id: number, of: 'connect' | 'all'): void {
    const t = this.state.tasks.get(id);
    const connecting = t?.phase === 'resolve' || t?.phase === 'connect';
    if (t && (of === 'all' || connecting)) this.#end(id, t, 'timeout');
  }

  #keepOpen(id: number, t: NetTask): void {
    this.state.tasks.set(id, nextRound(t, 'open'));
    this.#timeouts.cancel(id);
  }

  #remove(id: number): void {
    this.state.tasks.delete(id);
    this.#timeouts.cancel(id);
  }

  #end(id: number, t: NetTask, outcome: Outcome, response?: Finding['response']): void {
    this.#remove(id);
    this.#report(id, t, outcome, response);
  }

  #report(id: number, t: NetTask, outcome: Outcome, response?: Finding['response']): void {
    const { sim } = this.#actor;
    const { fabric } = this.#sender;
    const finding = taskFinding(t, outcome, response, { fabric, now: sim.now });
    if (this.isOpen(id)) finding.isOpen = true;
    for (const l of fabric.listeners) l.reported?.(t, finding);
    const { actor, what, data } = t.then;
    sim.schedule(sim.actor(actor), sim.now, what, { task: id, data: data as never, finding });
  }
}
