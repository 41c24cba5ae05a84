import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { Informer } from '../../client/Informer.ts';
import type { DnsAnswer } from '../../network/dns/Dns.ts';
import { flagsOf } from '../../network/dns/Dns.ts';
import { datagramMax, messageSize, querySize } from '../../network/dns/messageSize.ts';
import { NO_SUCH_NAME, NODE_DNS_US } from '../../network/dns/nodeResolver.ts';
import { questionIn, tcpAnswer } from '../../network/dns/overTcp.ts';
import type { DnsArrived, HttpArrived } from '../../network/sockets/messages.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { Kept } from './AnswerCache.ts';
import { AnswerCache } from './AnswerCache.ts';
import type { DnsSources } from './clusterRecords.ts';
import { clusterAnswer, zoneRecord } from './clusterRecords.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';

/** Time to look up a cluster name. */
const LOOKUP_US = 60;

/** Time to answer from the cache. */
const CACHED_US = 20;

const COREFILE = '/etc/coredns/Corefile';

/** Indexes of the informers. */
export const BY_IP = 'ip';
export const OF_SERVICE = 'service';

/** The informers and configuration of CoreDNS. */
export interface CoreDnsOptions {
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  readonly namespaces: Informer<Namespace>;
  readonly container: OwnContainer;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'dns', CoreDns> {}
}

/**
 * CoreDNS with kubeadm's Corefile: resolves cluster names from its informers, and does not answer
 * until these have synced. The Corefile controls the log and the cache; kubeadm's caches nothing of the cluster's zone.
 * Models: coredns plugin/kubernetes, plugin/forward to a resolver without names
 */
export class CoreDns implements Part, DnsSources {
  readonly state = {
    queries: 0,
    kept: new PMap<string, Kept>(),
    /** When a Service or an endpoint changed last: the zone's serial. */
    changedAt: 0,
  };
  readonly handlers = {
    query: (a: DnsArrived) => this.#query(a),
    read: (a: HttpArrived) => this.#read(a),
    give: (d: { a: DnsArrived; answer: DnsAnswer }) => this.#give(d.a, d.answer),
  };
  readonly #actor: Actor;
  readonly #o: CoreDnsOptions;
  readonly #cache = new AnswerCache(this.state.kept);

  constructor(actor: Actor, options: CoreDnsOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('dns', this);
    const changed = (): void => void (this.state.changedAt = actor.now);
    for (const i of [options.services, options.slices]) {
      i.onEvent({ add: changed, update: changed, delete: changed });
    }
  }

  onStart(): void {
    this.state.queries = 0;
    this.state.kept.clear();
  }

  /** Whether its informers have synced. */
  get ready(): boolean {
    const { services, slices, namespaces } = this.#o;
    return services.synced && slices.synced && namespaces.synced;
  }

  get serial(): number {
    return Math.floor(this.state.changedAt / SECOND);
  }

  service(namespace: string, name: string): Service | undefined {
    return this.#o.services.get(`${namespace}/${name}`);
  }

  namespace(name: string): boolean {
    return this.#o.namespaces.get(name) !== undefined;
  }

  slicesOf(namespace: string, service: string): readonly EndpointSlice[] {
    return this.#o.slices.byIndex(OF_SERVICE, `${namespace}/${service}`);
  }

  servicesAt(ip: string): readonly Service[] {
    return this.#o.services.byIndex(BY_IP, ip);
  }

  slicesAt(ip: string): readonly EndpointSlice[] {
    return this.#o.slices.byIndex(BY_IP, ip);
  }

  /** Handles data on a TCP connection. Anything but a query closes it. */
  #read(a: HttpArrived): void {
    const question = questionIn(a);
    const kernel = this.#actor.sim.find(`${this.#actor.machine}/kernel`);
    if (question) this.#query({ packet: a.packet, to: a.to, client: a.client, question });
    else if (kernel)
      this.#actor.sim.schedule(kernel, this.#actor.now, 'sockets.hungUp', { ...a, reset: false });
  }

  #query(a: DnsArrived): void {
    this.state.queries++;
    if (!this.ready) return this.#after(LOOKUP_US, a, { rcode: 'SERVFAIL', answers: [] });
    const { question } = a;
    const kept = this.#cache.find(question, this.#actor.now);
    if (kept) return this.#after(CACHED_US, a, kept);
    const own = clusterAnswer(question, this);
    const answer = own ? this.#withZone(own) : NO_SUCH_NAME;
    this.#cache.keep(question, answer, this.#o.container.read(COREFILE) ?? '', this.#actor.now);
    return this.#after(own ? LOOKUP_US : NODE_DNS_US, a, answer);
  }

  /** Adds the zone's SOA to an answer without records. */
  #withZone(answer: DnsAnswer): DnsAnswer {
    if (answer.answers.length > 0) return answer;
    return { ...answer, authority: [zoneRecord(this.serial)] };
  }

  #after(us: number, a: DnsArrived, answer: DnsAnswer): void {
    const { container } = this.#o;
    if (/^[ \t]*log\b/m.test(container.read(COREFILE) ?? '')) container.log(logLine(a, answer, us));
    this.#actor.after(us, 'dns.give', { a, answer });
  }

  /** Sends an answer. `loadbalance` shuffles its addresses each time. */
  #give(a: DnsArrived, answer: DnsAnswer): void {
    const kernel = this.#actor.sim.find(`${this.#actor.machine}/kernel`);
    if (!kernel) return;
    const { prng, sim } = this.#actor;
    // A CNAME stays before its target's records.
    const others = answer.answers.filter((r) => r.type !== 'A');
    const addresses = answer.answers.filter((r) => r.type === 'A');
    for (let i = addresses.length - 1; i > 0; i--) {
      const j = prng.int(i + 1);
      [addresses[i], addresses[j]] = [addresses[j]!, addresses[i]!];
    }
    const shuffled = { ...answer, answers: [...others, ...addresses] };
    if (a.packet.protocol === 'tcp')
      sim.schedule(kernel, sim.now, 'sockets.respond', { ...a, response: tcpAnswer(shuffled) });
    else sim.schedule(kernel, sim.now, 'sockets.resolved', { ...a, answer: shuffled });
  }
}

/** Formats a query for the plugin `log`, whose size of the answer is without the EDNS record. */
function logLine({ packet, question: q }: DnsArrived, answer: DnsAnswer, us: number): string {
  const { src, sport, protocol } = packet;
  const max = protocol === 'tcp' ? 65_535 : datagramMax(q);
  const query = `${q.type} IN ${q.name}. ${protocol} ${querySize(q)} false ${max}`;
  const size = messageSize({ ...q, edns: false }, answer);
  return `[INFO] ${src}:${sport} - ${sport} "${query}" ${answer.rcode} ${flagsOf(answer).join()} ${size} ${us / SECOND}s`;
}
