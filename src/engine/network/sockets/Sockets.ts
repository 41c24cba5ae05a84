import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepName, Steps, StepsOf, StepTaking } from '../../sim/Steps.ts';
import { GO_KEEPALIVE_SECONDS } from '../client/keepaliveSeconds.ts';
import type { NetClients } from '../client/NetClients.ts';
import { DNS_PORT } from '../dns/Dns.ts';
import { questionIn } from '../dns/overTcp.ts';
import { reversed, tupleKey } from '../kernel/Conntrack.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import { SERVE_US } from '../latency/responseTime.ts';
import type { Flag } from '../path/stateAfter.ts';
import type { Origin } from '../path/Walker.ts';
import { isClientHello, serverHello, UNKNOWN_CERTIFICATE } from '../tls/handshake.ts';
import { componentSockets } from './componentSockets.ts';
import { withSerial } from './copies.ts';
import { afterAnswer } from './messages.ts';
import type {
  Answering,
  Arrived,
  DatagramArrived,
  DnsArrived,
  HttpArrived,
  HungUp,
  PodServers,
  PortOwner,
  Returned,
  SocketOf,
} from './messages.ts';
import { endsConnection, isGreeting, isRaw, PLAIN_HTTP } from './PodServers.ts';
import { hasArrived, resendUs } from './resend.ts';
import type { Sender } from './Sender.ts';
import { asContained } from '../../startup/OwnContainer.ts';

const INGRESS_CONTROLLER = 'nginx-ingress-controller';
const GATEWAY_PROXY = 'gateway-proxy';

const NO_HTTPS = { status: 501, server: '', body: 'not modelled: HTTPS to this port\n' };

const NO_PAGES = { ...NO_HTTPS, body: 'not modelled: the pages of this port\n' };

const GREETED = { status: 0, server: '', body: '', staysOpen: true };

interface HealthServer {
  healthPage?(port: number, path: string): Answering['response'];
}

/** An answer on its way back, and how often it was sent before. */
interface Back {
  readonly a: Arrived;
  readonly flag: Flag;
  readonly verb: string;
  readonly what: StepTaking<Returned>;
  readonly more: Partial<Returned>;
  readonly tries: number;
}

/** A request that a process in a container has yet to answer. */
interface InFlight {
  readonly request: Arrived;
  readonly container: string;
  readonly pid: number;
  /** Its place in the trace. */
  readonly cause: number;
  readonly root: number;
  /** `queued`: the process will never read it. `abandoned`: its response will not be sent. */
  readonly fate?: 'queued' | 'abandoned';
}

/** Messages that TCP retransmits. After a lost SYN-ACK or reset, the client retries. */
const RESENT = new Set(['clients.response', 'clients.closed']);

interface ReplyPacket {
  readonly flag: Flag;
  readonly verb: string;
  readonly what: StepTaking<Returned>;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'sockets', Sockets> {}
}

/**
 * The server sockets of a machine: those of its Pods and of its own programs. An incoming packet
 * goes to the listening process or is refused. A process that listens by itself (`Kernel.listen`)
 * has a part `ports` with handlers `accepted`, `read`, `finished`, `datagram` and `otherDatagram`.
 */
export class Sockets implements Part {
  readonly state = {
    /** Keep-alive connections to Pods with their last request, by Pod and tuple. */
    kept: new PMap<string, Arrived>(),
    /** By `Arrived.serial`. */
    inFlight: new PMap<number, InFlight>(),
    lastSerial: 0,
  };
  readonly handlers = {
    syn: (a: Arrived) => this.#syn(a),
    http: (a: HttpArrived) => this.#http(a),
    respond: (a: Answering) => this.#respond(a),
    udp: (a: DnsArrived) => this.#udp(a),
    datagram: (a: DatagramArrived) => this.#datagram(a),
    answerDatagram: (a: DatagramArrived) => this.#answerDatagram(a),
    resolved: (a: Answering) => this.#resolved(a),
    hungUp: (a: HungUp) => this.#hungUp(a),
    finished: (a: Arrived) => this.#finished(a),
    again: (b: Back) => this.#send(b),
  };
  readonly #actor: Actor;
  readonly #sender: Sender;
  readonly #kernel: Kernel;
  readonly #servers: () => PodServers | undefined;
  readonly #nameServerName: string;

  constructor(actor: Actor, sender: Sender, kernel: Kernel, servers: () => PodServers | undefined) {
    this.#actor = actor;
    this.#sender = sender;
    this.#kernel = kernel;
    this.#servers = servers;
    this.#nameServerName = `${actor.machine}/coredns`;
    actor.addPart('sockets', this);
  }

  onStop(how: StopKind): void {
    if (how !== 'power') return;
    this.state.kept.clear();
    this.state.inFlight.clear();
  }

  /**
   * Closes the connections of a process that has ended; without a pid, those of a whole container.
   * Returns the number of requests that this cuts off.
   */
  closeEnded(pod: SocketOf, container: string, pid?: number): number {
    const cut = this.#requestsOf(container, pid);
    if (cut.length > 0) this.#kernel.touched();
    const { sim } = this.#actor;
    const { cause, root } = sim;
    for (const { request, fate, ...own } of cut) {
      // The trace of a request includes its end.
      sim.because(own.cause, own.root);
      this.state.inFlight.delete(request.serial!);
      this.#hungUp({ ...request, reset: fate === 'queued' });
    }
    sim.because(cause, root);
    this.closeIdle(pod);
    return cut.length;
  }

  /** Closes a Pod's idle connections to servers that drain or have ended. */
  closeIdle(pod: SocketOf): void {
    const unwanted: Arrived[] = [];
    for (const to of [pod, 'host']) {
      this.state.kept.range(`${to} `, `${to}!`, (a) => {
        const owner = this.#servers()?.listener(to, a.packet);
        if (!owner || closesIdle(owner)) unwanted.push(a);
      });
    }
    if (unwanted.length === 0) return;
    this.#kernel.touched();
    const busy = new Set(this.state.inFlight.values().map(({ request }) => keyOf(request)));
    for (const a of unwanted)
      if (!busy.has(keyOf(a))) this.#hungUp({ ...afterAnswer(a), reset: false });
  }

  /** Returns after how many idle seconds the server of a connection sends a TCP keepalive, if it does. */
  keepaliveSeconds(to: SocketOf, packet: Arrived['packet']): number | undefined {
    if (to === 'host' && this.#componentAt(packet)) return GO_KEEPALIVE_SECONDS;
    return this.#servers()?.keepaliveSeconds(to, packet);
  }

  /** Returns whether a process is working on a request. */
  isBusy(container: string, pid: number): boolean {
    return this.#requestsOf(container, pid).some(({ fate }) => fate !== 'queued');
  }

  /** Lets the requests that a process is working on end without a response. */
  abandon(container: string, pid: number): void {
    this.#kernel.touched();
    for (const held of this.#requestsOf(container, pid))
      this.state.inFlight.set(held.request.serial!, { ...held, fate: held.fate ?? 'abandoned' });
  }

  #requestsOf(container: string, pid: number | undefined): readonly InFlight[] {
    return this.state.inFlight
      .values()
      .filter((held) => held.container === container && (pid ?? held.pid) === held.pid);
  }

  /** Records a request as in flight, and returns it with its number. */
  #hold(a: HttpArrived, { container, server: { pid } }: PortOwner, fate?: 'queued'): HttpArrived {
    const serial = ++this.state.lastSerial;
    const request = withSerial(a, serial);
    const { cause, root } = this.#actor.sim;
    this.state.inFlight.set(serial, { request, container, pid, cause, root, fate });
    return request;
  }

  #listens(to: SocketOf, packet: Arrived['packet']): boolean {
    const server = this.#servers()?.listener(to, packet)?.server;
    if (server) return !server.drain || server.drain.queues === true;
    return to === 'host' && this.#componentAt(packet) !== undefined;
  }

  #componentAt({ dst, dport }: Arrived['packet']) {
    return componentSockets(this.#actor).find(
      ({ host, port }) => port === dport && (host === '0.0.0.0' || host === dst),
    );
  }

  /** Returns the answer of the kubelet's health server, which listens on the loopback address. */
  #healthPage(to: SocketOf, { dst, dport }: Arrived['packet'], path: string) {
    if (to !== 'host' || !dst.startsWith('127.')) return undefined;
    const kubelet = this.#actor.sim.find(`${this.#actor.machine}/kubelet`) as
      | HealthServer
      | undefined;
    return kubelet?.healthPage?.(dport, path);
  }

  /** Returns the machine's API server if it listens at a packet's destination. */
  #apiServerAt(packet: Arrived['packet']): Actor | undefined {
    const { sim, machine } = this.#actor;
    const program = this.#componentAt(packet)?.program;
    return program === 'kube-apiserver' ? sim.find(`${machine}/${program}`) : undefined;
  }

  /** Passes a packet to the node process that listens on its port; returns false without one. */
  #handed<K extends StepName>(a: Arrived & Steps[K], what: K): boolean {
    const { protocol, dport } = a.packet;
    const process = a.to === 'host' ? this.#kernel.listener(protocol, dport) : undefined;
    if (process) this.#actor.sim.schedule(process, this.#actor.now, what, a);
    return process !== undefined;
  }

  #syn(a: Arrived): void {
    if (a.packet.protocol === 'icmp') {
      this.#back(
        a,
        { flag: 'answer', verb: 'echo reply', what: 'clients.opened' },
        { echo: a.echo },
      );
      return;
    }
    if (this.#handed(a, 'ports.accepted')) {
      this.#back(a, { flag: 'answer', verb: 'SYN-ACK', what: 'clients.opened' }, {});
      return;
    }
    const open = this.#listens(a.to, a.packet);
    if (open) this.#back(a, { flag: 'answer', verb: 'SYN-ACK', what: 'clients.opened' }, {});
    else this.#back(a, { flag: 'reset', verb: 'RST', what: 'clients.failed' }, closedPort(a));
  }

  /** A packet that IPVS does not know goes to the node itself, which has the address but no such socket. */
  #isForgotten({ to, packet }: Arrived): boolean {
    const { hasIpvs, conntrack } = this.#kernel;
    return to === 'host' && hasIpvs && !conntrack.find(reversed(packet), this.#actor.now);
  }

  #http(a: HttpArrived): void {
    if (this.#isForgotten(a)) return this.#hungUp({ ...a, reset: true });
    if (this.#handed(a, 'ports.read')) return;
    if (isGreeting(a) && this.#listens(a.to, a.packet))
      return this.#after(SERVE_US, { ...a, response: GREETED });
    const owner = this.#servers()?.listener(a.to, a.packet);
    if (owner) this.#deliver(a, owner);
    else if (this.#listens(a.to, a.packet)) {
      const { sim, now } = this.#actor;
      const api = a.tls && this.#apiServerAt(a.packet);
      const health = this.#healthPage(a.to, a.packet, a.path);
      if (health) this.#after(SERVE_US, { ...a, response: health });
      else if (this.#componentAt(a.packet)?.isPlain)
        this.#after(SERVE_US, { ...a, response: NO_PAGES });
      else if (isClientHello(a)) {
        const pem = api ? asContained(api)?.certificate : undefined;
        const response = serverHello(pem ? { pem } : UNKNOWN_CERTIFICATE);
        this.#after(SERVE_US, { ...a, response });
      } else if (api) sim.schedule(api, now + SERVE_US, 'api.https', this.#withPod(a));
      else this.#after(SERVE_US, { ...a, response: a.tls ? NO_HTTPS : PLAIN_HTTP });
    } else
      this.#back(a, { flag: 'reset', verb: 'RST', what: 'clients.failed' }, { why: 'refused' });
  }

  #withPod(a: HttpArrived): HttpArrived & Steps['api.https'] {
    const clients = this.#actor.sim.actor(a.client.kernel).parts.get('clients') as NetClients;
    const request = clients.state.tasks.get(a.client.task)?.request;
    return request?.kind === 'http' && request.pod ? { ...a, pod: request.pod } : a;
  }

  /** Passes a request to a server in a container. */
  #deliver(a: HttpArrived, owner: PortOwner): void {
    const { container, server } = owner;
    const { sim, machine, now } = this.#actor;
    if (closesIdle(owner) && this.state.kept.has(keyOf(a)))
      return this.#hungUp({ ...a, reset: false });
    if (server.drain?.queues) return void this.#hold(a, owner, 'queued');
    const names = a.packet.dport === DNS_PORT || questionIn(a) ? this.#nameServer(a) : undefined;
    if (names) return void sim.schedule(names, now + SERVE_US, 'dns.read', a);
    // nc writes its answer before it reads the request, so the kernel already has it.
    const arrived = server.model === 'nc' ? a : this.#hold(a, owner);
    const isWeb = (a.packet.dport === 80 || a.packet.dport === 443) && !(isRaw(a) && !a.body);
    const isReview = a.tls === true && a.method === 'POST';
    const proxy = isWeb || isReview ? this.#proxyOf(server.model) : undefined;
    if (proxy)
      sim.schedule(proxy, now + SERVE_US, isWeb ? 'ingress.request' : 'ingress.review', arrived);
    else if (server.model === GATEWAY_PROXY) {
      const process = sim.find(`${machine}/${GATEWAY_PROXY}`)!;
      sim.schedule(process, now + SERVE_US, 'gatewayProxy.request', { arrived, container });
    } else {
      const served = this.#servers()!.http(container, arrived);
      if (!served) return;
      const { packet, to, client, keep, serial } = arrived;
      const { delayUs, response } = served;
      this.#after(delayUs + SERVE_US, { packet, to, client, keep, serial, response });
    }
  }

  /** Returns the process of an Ingress controller, which forwards requests to backends. */
  #proxyOf(model: string): Actor | undefined {
    if (model !== INGRESS_CONTROLLER) return undefined;
    const { sim, machine } = this.#actor;
    const process = sim.find(`${machine}/${INGRESS_CONTROLLER}`);
    return process?.up ? process : undefined;
  }

  #after(us: number, a: Answering): void {
    this.#actor.after(us, 'sockets.respond', a);
  }

  #respond(a: Answering): void {
    const { response, serial } = a;
    if (!response) return;
    if (serial !== undefined) {
      const held = this.state.inFlight.get(serial);
      // Its process has exited, and the connection was closed then.
      if (!held) return;
      this.state.inFlight.delete(serial);
      if (held.fate) return this.#hungUp({ ...a, reset: false });
    }
    const keeps = a.keep && !endsConnection(response);
    if (response.status === 0 && response.body === '' && !keeps) {
      this.#hungUp({ ...a, reset: false });
      return;
    }
    if (keeps && (a.to !== 'host' || serial !== undefined)) this.state.kept.set(keyOf(a), a);
    else if (this.state.kept.size > 0) this.state.kept.delete(keyOf(a));
    const verb = response.certificate ? 'ServerHello' : String(response.status);
    this.#back(
      a,
      { flag: keeps ? 'answer' : 'close', verb, what: 'clients.response' },
      { response },
    );
  }

  #udp(a: DnsArrived): void {
    if (this.#handed(a, 'ports.datagram')) return;
    const server = this.#nameServer(a);
    if (server) this.#actor.sim.schedule(server, this.#actor.now + SERVE_US, 'dns.query', a);
    // A resolver ignores the answer of any other server.
    else if (!this.#servers()?.hasUdpPort(a.to, a.packet.dport)) this.#noPort(a);
  }

  /** Handles a datagram that is no DNS query. A name server ignores it. */
  #datagram(a: DatagramArrived): void {
    if (this.#handed(a, 'ports.otherDatagram')) return;
    const taken = this.#servers()?.datagram(a);
    if (taken?.answer !== undefined) this.#answerDatagram({ ...a, body: taken.answer });
    else if (!taken && !this.#nameServer(a)) this.#noPort(a);
  }

  #answerDatagram(a: DatagramArrived): void {
    const response = { status: 0, server: '', body: a.body ?? '' };
    this.#back(a, { flag: 'answer', verb: 'datagram', what: 'clients.opened' }, { response });
  }

  #nameServer({ to, packet }: Arrived): Actor | undefined {
    if (this.#servers()?.listener(to, packet)?.server.model !== 'coredns') return undefined;
    const server = this.#actor.sim.find(this.#nameServerName);
    return server?.up ? server : undefined;
  }

  #noPort(a: Arrived): void {
    const reply = {
      flag: 'answer',
      verb: 'ICMP port unreachable',
      what: 'clients.failed',
    } as const;
    this.#back(a, reply, closedPort(a));
  }

  #resolved(a: Answering): void {
    const { question, answer } = a;
    if (!question || !answer) return;
    this.#back(
      a,
      { flag: 'answer', verb: answer.rcode, what: 'clients.answered' },
      { question, answer },
    );
  }

  /** Handles a close by the client. */
  #finished(a: Arrived): void {
    this.state.kept.delete(keyOf(a));
    const api = a.to === 'host' && this.#apiServerAt(a.packet);
    if (api) this.#actor.sim.schedule(api, this.#actor.now, 'api.finished', a.client);
    else if (!this.#handed(a, 'ports.finished')) this.#servers()?.finished(a);
  }

  #hungUp(a: HungUp): void {
    this.state.kept.delete(keyOf(a));
    if (a.reset)
      this.#back(a, { flag: 'reset', verb: 'RST', what: 'clients.failed' }, { why: 'refused' });
    else this.#back(a, { flag: 'close', verb: 'FIN', what: 'clients.closed' }, {});
  }

  #back(a: Arrived, { flag, verb, what }: ReplyPacket, more: Partial<Returned>): void {
    this.#send({ a, flag, verb, what, more, tries: 0 });
  }

  /** Sends a response; retransmits connection data until it is delivered. */
  #send(b: Back): void {
    const { a, flag, verb, what, more, tries } = b;
    const { machine } = this.#actor;
    const origin: Origin = { from: a.to === 'host' ? 'host' : 'pod', machine };
    const { task, round, costs, isReview } = a.client;
    const f = this.#sender.send(
      { origin, packet: reversed(a.packet), flag, costs, verb },
      what,
      (x): Returned => {
        const from = x.packet.src;
        if (isReview) return { task, round, from, ...more, isReview };
        if (more.response) return { task, round, from, response: more.response };
        if (more.answer) return { task, round, from, question: more.question, answer: more.answer };
        const returned = { task, round, from, ...more };
        return more.echo ? { ...returned, ttl: x.hops.at(-1)!.ttl } : returned;
      },
    );
    if (!RESENT.has(what) || hasArrived(f)) return;
    const wait = resendUs(tries);
    if (wait !== undefined) this.#actor.after(wait, 'sockets.again', { ...b, tries: tries + 1 });
  }
}

function closedPort({ packet }: Arrived): Partial<Returned> {
  return { why: 'refused', failure: { is: 'portClosed', ip: packet.dst, port: packet.dport } };
}

function closesIdle({ server: { drain } }: PortOwner): boolean {
  return drain !== undefined && !drain.keepsIdle;
}

function keyOf(a: Arrived): string {
  return `${a.to} ${tupleKey(a.packet)}`;
}
