import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepName, Steps, StepsOf, StepTaking } from '../../sim/Steps.ts';
import { DNS_PORT } from '../dns/Dns.ts';
import { questionIn } from '../dns/overTcp.ts';
import { reversed, tupleKey } from '../kernel/Conntrack.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import { SERVE_US } from '../latency/responseTime.ts';
import type { Flag, Origin } from '../path/Walker.ts';
import { isClientHello, serverHello, UNKNOWN_CERTIFICATE } from '../tls/handshake.ts';
import { componentSockets } from './componentSockets.ts';
import { afterAnswer } from './messages.ts';
import type {
  Answering,
  Arrived,
  DatagramArrived,
  DnsArrived,
  HttpArrived,
  HungUp,
  PodServers,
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

  constructor(actor: Actor, sender: Sender, kernel: Kernel, servers: () => PodServers | undefined) {
    this.#actor = actor;
    this.#sender = sender;
    this.#kernel = kernel;
    this.#servers = servers;
    actor.addPart('sockets', this);
  }

  onStop(how: StopKind): void {
    if (how === 'power') this.state.kept.clear();
  }

  /** Closes connections to ports without a listener, after a Pod's container has ended. */
  closeEnded(pod: SocketOf): void {
    const ended: Arrived[] = [];
    this.state.kept.range(`${pod} `, `${pod}!`, (a) => {
      if (!this.#listens(pod, a.packet)) ended.push(a);
    });
    if (ended.length > 0) this.#kernel.touched();
    for (const a of ended) this.#hungUp({ ...afterAnswer(a), reset: false });
  }

  #listens(to: SocketOf, packet: Arrived['packet']): boolean {
    if (this.#servers()?.listener(to, packet) !== undefined) return true;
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
    else this.#back(a, { flag: 'reset', verb: 'RST', what: 'clients.failed' }, { why: 'refused' });
  }

  #http(a: HttpArrived): void {
    if (this.#handed(a, 'ports.read')) return;
    if (isGreeting(a) && this.#listens(a.to, a.packet))
      return this.#after(SERVE_US, { ...a, response: GREETED });
    const servers = this.#servers();
    const container = servers?.listener(a.to, a.packet);
    const isWeb = (a.packet.dport === 80 || a.packet.dport === 443) && !(isRaw(a) && !a.body);
    const proxy = container !== undefined && isWeb ? this.#proxyOf(container) : undefined;
    const names = a.packet.dport === DNS_PORT || questionIn(a) ? this.#nameServer(a) : undefined;
    if (container !== undefined && servers?.programOf(container) === GATEWAY_PROXY) {
      const { sim, machine, now } = this.#actor;
      const process = sim.find(`${machine}/${GATEWAY_PROXY}`)!;
      sim.schedule(process, now + SERVE_US, 'gatewayProxy.request', { arrived: a, container });
    } else if (names) this.#actor.sim.schedule(names, this.#actor.now + SERVE_US, 'dns.read', a);
    else if (proxy) {
      this.#actor.sim.schedule(proxy, this.#actor.now + SERVE_US, 'ingress.request', a);
    } else if (container !== undefined && servers) {
      const served = servers.http(container, a);
      if (served) this.#after(served.delayUs + SERVE_US, { ...a, response: served.response });
    } else if (this.#listens(a.to, a.packet)) {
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
      } else if (api) sim.schedule(api, now + SERVE_US, 'api.https', a);
      else this.#after(SERVE_US, { ...a, response: a.tls ? NO_HTTPS : PLAIN_HTTP });
    } else
      this.#back(a, { flag: 'reset', verb: 'RST', what: 'clients.failed' }, { why: 'refused' });
  }

  /** Returns the process of an Ingress controller, which forwards requests to backends. */
  #proxyOf(container: string): Actor | undefined {
    if (this.#servers()?.programOf(container) !== INGRESS_CONTROLLER) return undefined;
    const { sim, machine } = this.#actor;
    const process = sim.find(`${machine}/${INGRESS_CONTROLLER}`);
    return process?.up ? process : undefined;
  }

  #after(us: number, a: Answering): void {
    this.#actor.after(us, 'sockets.respond', a);
  }

  #respond(a: Answering): void {
    const { response } = a;
    if (!response) return;
    const keeps = a.keep && !endsConnection(response);
    if (response.status === 0 && response.body === '' && !keeps) {
      this.#hungUp({ ...a, reset: false });
      return;
    }
    if (keeps && a.to !== 'host') this.state.kept.set(keyOf(a), a);
    else this.state.kept.delete(keyOf(a));
    const verb = response.certificate ? 'ServerHello' : `${response.status}`;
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
    const servers = this.#servers();
    const container = servers?.listener(to, packet);
    if (container === undefined || servers!.programOf(container) !== 'coredns') return undefined;
    const server = this.#actor.sim.find(`${this.#actor.machine}/coredns`);
    return server?.up ? server : undefined;
  }

  #noPort(a: Arrived): void {
    const reply = {
      flag: 'answer',
      verb: 'ICMP port unreachable',
      what: 'clients.failed',
    } as const;
    this.#back(a, reply, { why: 'refused' });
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
    if (!this.#handed(a, 'ports.finished')) this.#servers()?.finished(a);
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
    const { task, round, costs } = a.client;
    const returned: Returned = { task, round, ...more };
    const f = this.#sender.send(
      { origin, packet: reversed(a.packet), flag, costs, verb },
      what,
      (x): Returned => ({
        ...returned,
        from: x.packet.src,
        ...(more.echo && { ttl: x.hops.at(-1)!.ttl }),
      }),
    );
    if (!RESENT.has(what) || hasArrived(f)) return;
    const wait = resendUs(tries);
    if (wait !== undefined) this.#actor.after(wait, 'sockets.again', { ...b, tries: tries + 1 });
  }
}

function keyOf(a: Arrived): string {
  return `${a.to} ${tupleKey(a.packet)}`;
}
