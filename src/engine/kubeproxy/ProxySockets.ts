import type { Dial } from '../network/rules/userspace/dial.ts';
import type { UserspaceProxier } from '../network/rules/userspace/UserspaceProxier.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepName, Steps, StepsOf } from '../sim/Steps.ts';
import { MS } from '../sim/time.ts';
import type { Finished } from '../network/client/NetClients.ts';
import type { ThenCall } from '../network/client/Then.ts';
import type { Source } from '../network/client/NetTask.ts';
import type { ResolverConfig } from '../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { tupleKey } from '../network/kernel/Conntrack.ts';
import { PROXY_US } from '../network/latency/proxyCosts.ts';
import type { HttpResponse } from '../network/sockets/PodServers.ts';
import { afterAnswer } from '../network/sockets/messages.ts';
import type {
  Answering,
  Arrived,
  DatagramArrived,
  DnsArrived,
  HttpArrived,
  HungUp,
} from '../network/sockets/messages.ts';

/** Timeout for the response to a datagram. Models: --udp-timeout, as of 1.25 */
const UDP_IDLE_US = 250 * MS;

const NO_RESOLVER: ResolverConfig = { nameservers: [], search: [], ndots: 1, hosts: {} };

/** A client's connection to kube-proxy. Immutable: each step creates a new value. */
interface Proxied {
  readonly service: string;
  readonly client: Arrived;
  /** The endpoint's connection: a task of the kernel's clients, and whether it is established. */
  readonly upstream?: number;
  readonly open?: boolean;
  /** The client's request, received but not yet read. */
  readonly request?: HttpArrived;
}

interface Dialled {
  readonly key: string;
  readonly dial: Dial;
}

/** Returns kube-proxy's own response on a port; undefined for other ports. */
export type OwnAnswer = (port: number, path: string) => HttpResponse | undefined;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'ports', ProxySockets> {}
}

/**
 * The process of the userspace mode: accepts connections that the portal rules redirect to its
 * ports, dials endpoints until one responds, and copies data both ways. A port accepts the next
 * connection only after the previous one has an endpoint. Without endpoints, the client's
 * connection is established and then closed.
 * Models: pkg/proxy/userspace/proxysocket.go, as of 1.25
 */
export class ProxySockets implements Part {
  readonly state = {
    /** Connections by the client's tuple. */
    connections: new PMap<string, Proxied>(),
    /** Connections without an endpoint by Service port, in order; the first is being dialled. */
    backlog: new PMap<string, readonly string[]>(),
  };
  readonly handlers = {
    accepted: (a: Arrived) => this.#accepted(a),
    dial: (key: string) => this.#dial(key),
    connect: (d: Dialled) => this.#connect(d),
    dialled: (f: Finished<Dialled>) => this.#dialled(f),
    read: (a: HttpArrived) => this.#read(a),
    finished: (a: Arrived) => this.#finished(a),
    upstreamClosed: (f: Finished<string>) => this.#hangUp(f.data),
    copy: (key: string) => this.#copy(key),
    answered: (f: Finished<string>) => this.#answered(f),
    datagram: (a: DnsArrived) => this.#datagram(a),
    relayed: (f: Finished<DnsArrived>) => this.#relayed(f),
    otherDatagram: (a: DatagramArrived) => this.#otherDatagram(a),
    copied: (f: Finished<DatagramArrived>) => this.#copied(f),
    idle: (task: number) => this.#node().clients.cancel(task),
  };
  readonly #actor: Actor;
  readonly #node: () => KernelActor;
  readonly #proxier: () => UserspaceProxier;
  readonly #own: OwnAnswer;

  constructor(
    actor: Actor,
    node: () => KernelActor,
    proxier: () => UserspaceProxier,
    own: OwnAnswer,
  ) {
    this.#own = own;
    this.#actor = actor;
    this.#node = node;
    this.#proxier = proxier;
    actor.addPart('ports', this);
  }

  onStart(): void {
    this.state.connections.clear();
    this.state.backlog.clear();
  }

  onStop(how: StopKind): void {
    if (how === 'power') return;
    this.endAll();
    this.#node().kernel.closeAll('kube-proxy');
  }

  /** Closes all proxied connections when the process stops or changes mode. */
  endAll(): void {
    for (const key of this.state.connections.keys()) this.#hangUp(key);
    this.state.backlog.clear();
  }

  #accepted(client: Arrived): void {
    const service = this.#proxier().serviceAt('tcp', client.packet.dport);
    const key = tupleKey(client.packet);
    if (service === undefined) return;
    this.state.connections.set(key, { service, client });
    const waiting = this.state.backlog.get(service) ?? [];
    this.state.backlog.set(service, [...waiting, key]);
    if (waiting.length === 0) this.#accept(key);
  }

  #accept(key: string): void {
    this.#actor.after(PROXY_US.copy, 'ports.dial', key);
  }

  #dial(key: string, failed?: Dial): void {
    const c = this.state.connections.get(key);
    if (!c) return;
    const dial = this.#proxier().dial(c.service, c.client.packet.src, this.#actor.now, failed);
    if (!dial) {
      this.#hangUp(key);
      this.#next(c.service);
      return;
    }
    const data: Dialled = { key, dial };
    this.#actor.after(PROXY_US.dial, 'ports.connect', data);
  }

  #connect(data: Dialled): void {
    const { key, dial } = data;
    const c = this.state.connections.get(key);
    if (!c) return;
    const [host, port] = addressOf(dial.endpoint);
    const closed = { actor: this.#actor.id, what: 'ports.upstreamClosed', data: key } as const;
    const how = { connectTimeoutUs: dial.timeoutMs * MS, keep: true, closed };
    const request = { kind: 'dial', host, port, ...how } as const;
    const upstream = this.#begin(request, { what: 'ports.dialled', data });
    this.state.connections.set(key, { ...c, upstream });
  }

  #dialled({ data, finding }: Finished<Dialled>): void {
    const { key, dial } = data;
    const c = this.state.connections.get(key);
    if (!c) return;
    if (finding.outcome !== 'ok') {
      this.#dial(key, dial);
      return;
    }
    this.state.connections.set(key, { ...c, open: true });
    if (c.request) this.#actor.after(PROXY_US.copy, 'ports.copy', key);
    this.#next(c.service);
  }

  /** Accepts the next connection in a port's backlog. */
  #next(service: string): void {
    const rest = (this.state.backlog.get(service) ?? []).slice(1);
    if (rest.length === 0) this.state.backlog.delete(service);
    else {
      this.state.backlog.set(service, rest);
      this.#accept(rest[0]!);
    }
  }

  #read(request: HttpArrived): void {
    const key = tupleKey(request.packet);
    const c = this.state.connections.get(key);
    if (!c) {
      const response = this.#own(request.packet.dport, request.path);
      if (response) this.#syscall('sockets.respond', { ...request, response } satisfies Answering);
      else this.#syscall('sockets.hungUp', { ...request, reset: true } satisfies HungUp);
      return;
    }
    this.state.connections.set(key, { ...c, request });
    if (c.open) {
      this.#actor.after(PROXY_US.copy, 'ports.copy', key);
    }
  }

  #copy(key: string): void {
    const c = this.state.connections.get(key);
    if (!c?.open || c.upstream === undefined || !c.request) return;
    const then = { actor: this.#actor.id, what: 'ports.answered', data: key } as const;
    this.#node().clients.write(c.upstream, c.request, then, {
      maxTimeUs: 0,
      last: !c.request.keep,
    });
  }

  #answered({ data: key, finding }: Finished<string>): void {
    const c = this.state.connections.get(key);
    const { rawReply: body, isOpen: staysOpen = false } = finding;
    const response =
      body === undefined ? finding.response : { status: 0, server: '', body, staysOpen };
    if (!c?.request) return;
    if (!response) {
      this.#hangUp(key);
      return;
    }
    const { request, ...rest } = c;
    if (finding.isOpen) this.state.connections.set(key, { ...rest, client: request });
    else this.state.connections.delete(key);
    const answer: Answering = { ...request, response };
    this.#syscall('sockets.respond', answer, PROXY_US.copy);
  }

  /** Closes the endpoint's connection after the client has closed its own. */
  #finished(a: Arrived): void {
    const key = tupleKey(a.packet);
    const c = this.state.connections.get(key);
    this.state.connections.delete(key);
    if (c?.upstream !== undefined) this.#node().clients.close(c.upstream);
  }

  /** Closes a client's connection: with a reset when something of it was not read. */
  #hangUp(key: string): void {
    const c = this.state.connections.get(key);
    if (!c) return;
    this.state.connections.delete(key);
    if (c.upstream !== undefined) this.#node().clients.close(c.upstream);
    // The client is already in its next round: it writes its request and reads the close.
    const end: HungUp = { ...(c.request ?? afterAnswer(c.client)), reset: c.request !== undefined };
    this.#syscall('sockets.hungUp', end);
  }

  /** Each query has its own source port, so an endpoint is chosen for each. */
  #datagram(a: DnsArrived): void {
    const [server, port] = this.#udpEndpoint(a) ?? [];
    if (server === undefined || port === undefined) return;
    const request = { kind: 'relay', ...a.question, server, port } as const;
    const task = this.#begin(request, { what: 'ports.relayed', data: a });
    this.#actor.after(UDP_IDLE_US, 'ports.idle', task);
  }

  #otherDatagram(a: DatagramArrived): void {
    const [host, port] = this.#udpEndpoint(a) ?? [];
    if (host === undefined || port === undefined) return;
    const { body = '' } = a;
    const request = { kind: 'datagram', host, port, body, connectTimeoutUs: UDP_IDLE_US } as const;
    this.#begin(request, { what: 'ports.copied', data: a });
  }

  #copied({ data, finding: { rawReply: body } }: Finished<DatagramArrived>): void {
    if (body !== undefined)
      this.#syscall('sockets.answerDatagram', { ...data, body }, PROXY_US.copy);
  }

  #udpEndpoint({ packet }: Arrived): readonly [string, number] | undefined {
    const service = this.#proxier().serviceAt('udp', packet.dport);
    if (service === undefined) return undefined;
    const dial = this.#proxier().dial(service, packet.src, this.#actor.now);
    return dial && addressOf(dial.endpoint);
  }

  #relayed({ data, finding }: Finished<DnsArrived>): void {
    const answer = finding.asked.at(-1)?.answer;
    if (!answer) return;
    const answering: Answering = { ...data, answer };
    this.#syscall('sockets.resolved', answering, PROXY_US.copy);
  }

  #begin(
    request: Parameters<KernelActor['clients']['begin']>[0]['request'],
    call: ThenCall,
  ): number {
    const source: Source = { from: 'host', machine: this.#actor.machine, ip: '' };
    const then = { actor: this.#actor.id, ...call };
    return this.#node().clients.begin({ request, source, resolver: NO_RESOLVER, then });
  }

  /** Schedules a system call in the node's kernel. */
  #syscall<K extends StepName>(what: K, data: Steps[K], afterUs = 0): void {
    this.#actor.sim.schedule(this.#node(), this.#actor.now + afterUs, what, data);
  }
}

function addressOf(endpoint: string): readonly [string, number] {
  const at = endpoint.lastIndexOf(':');
  return [endpoint.slice(0, at), Number(endpoint.slice(at + 1))];
}
