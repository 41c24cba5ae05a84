import type { DnsServer, ForwardPlugin, KubernetesPlugin } from '../../api/corefile/Corefile.ts';
import { fullName, zoneOf } from '../../api/corefile/Corefile.ts';
import type { DnsAnswer, DnsQuestion } from '../../network/dns/Dns.ts';
import { flagsOf, withoutDot } from '../../network/dns/Dns.ts';
import { datagramMax, messageSize, querySize } from '../../network/dns/messageSize.ts';
import { NO_SUCH_NAME, NODE_DNS_US } from '../../network/dns/nodeResolver.ts';
import { questionIn, tcpAnswer } from '../../network/dns/overTcp.ts';
import { kernelName } from '../../network/kernel/kernelName.ts';
import type { DnsArrived, HttpArrived } from '../../network/sockets/messages.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { Prng } from '../../sim/Prng.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { AddonContainer } from '../../startup/OwnContainer.ts';
import type { Kept } from './AnswerCache.ts';
import { AnswerCache } from './AnswerCache.ts';
import type { ApiAccess } from './ApiAccess.ts';
import type { DnsInformers } from './ClusterZone.ts';
import { ClusterZone } from './ClusterZone.ts';
import type { Forwarded } from './Forwarder.ts';
import { Forwarder, isNodeResolver } from './Forwarder.ts';
import { hostsAnswer } from './hostsAnswer.ts';
import type { Instances } from './Instances.ts';
import { rewriteName } from './rewriteName.ts';

/** Time to look up a cluster name. */
const LOOKUP_US = 60;

/** Time to answer from the cache. */
const CACHED_US = 20;

const SERVFAIL: DnsAnswer = { rcode: 'SERVFAIL', answers: [] };

/** The other parts of the process. */
export interface CoreDnsOptions {
  readonly informers: DnsInformers;
  readonly instances: Instances;
  readonly access: ApiAccess;
}

/** A query in the server that handles it. */
interface Query {
  readonly a: DnsArrived;
  readonly container: AddonContainer;
  readonly server: DnsServer;
}

/** An answer on its way out. */
interface Giving {
  readonly a: DnsArrived;
  readonly answer: DnsAnswer;
  readonly keepsOrder?: boolean | undefined;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'dns', CoreDns> {}
}

/**
 * Answers queries by the plugins of the container that they arrive at, in CoreDNS' fixed order:
 * log, loadbalance, cache, rewrite, hosts, kubernetes, loop, forward.
 */
export class CoreDns implements Part {
  readonly state = {
    queries: 0,
    kept: new PMap<string, Kept>(),
    /** When a Service or an endpoint changed last: the zone's serial. */
    changedAt: 0,
  };
  readonly handlers = {
    query: (a: DnsArrived) => this.#query(a),
    read: (a: HttpArrived) => this.#read(a),
    give: (d: Giving) => this.#give(d),
  };
  readonly #actor: Actor;
  readonly #o: CoreDnsOptions;
  readonly #cache = new AnswerCache(this.state.kept);
  readonly #forwarder: Forwarder;
  /** Derived. Unlike the plugin `cache`, it never gives an outdated answer. */
  readonly #zones = new WeakMap<KubernetesPlugin, ClusterZone>();

  constructor(actor: Actor, options: CoreDnsOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('dns', this);
    this.#forwarder = new Forwarder(actor, options.instances, (...f) => this.#forwarded(...f));
    const changed = (): void => void (this.state.changedAt = actor.now);
    for (const i of [options.informers.services, options.informers.slices]) {
      i.onEvent({ add: changed, update: changed, delete: changed });
    }
  }

  onStart(): void {
    this.state.queries = 0;
    this.state.kept.clear();
  }

  /** Is called when a container begins to serve a configuration. */
  onLoaded(container: AddonContainer): void {
    this.#cache.forget(container.podUid);
    this.#forwarder.lookForLoops(container);
  }

  /** Handles data on a TCP connection. Anything but a query closes it. */
  #read(a: HttpArrived): void {
    const question = questionIn(a);
    const kernel = this.#actor.sim.find(`${this.#actor.machine}/kernel`);
    if (question) this.#query({ packet: a.packet, to: a.to, client: a.client, question });
    else if (kernel)
      this.#actor.sim.schedule(kernel, this.#actor.now, 'sockets.hungUp', { ...a, reset: false });
  }

  /** Returns the query with the server of the longest zone on its port. */
  #queryOf(a: DnsArrived): Query | undefined {
    const container = this.#o.instances.containerOf(a.to);
    if (!container) return undefined;
    const { servers } = this.#o.instances.of(container).corefile;
    const onPort = servers.filter((s) => s.port === a.packet.dport);
    const zone = zoneOf(
      onPort.map((s) => s.zone),
      fullName(a.question.name),
    );
    const server = onPort.find((s) => s.zone === zone);
    return server && { a, container, server };
  }

  #query(a: DnsArrived): void {
    this.state.queries++;
    const query = this.#queryOf(a);
    if (!query) return this.#give({ a, answer: { rcode: 'REFUSED', answers: [] } });
    const { container, server } = query;
    const kept = server.cache && this.#cache.find(container.podUid, a.question, this.#actor.now);
    if (kept) return this.#send(query, kept, CACHED_US);
    const name = server.rewrite && rewriteName(server.rewrite, fullName(a.question.name)).name;
    const question = name ? { ...a.question, name: withoutDot(name) } : a.question;
    const own = this.#ownAnswer(query, question);
    if (own) return this.#finish(query, own, LOOKUP_US);
    if (this.#forwarder.endsLoop(container, a)) return undefined;
    const forward = server.forward?.find((f) => takes(f, fullName(question.name)));
    if (!forward) return this.#fail(query, `plugin/${lastPlugin(server)}: no next plugin found`);
    if (isNodeResolver(forward.upstreams[0])) return this.#finish(query, NO_SUCH_NAME, NODE_DNS_US);
    return this.#forwarder.ask({
      podUid: container.podUid,
      question,
      forward,
      a,
      since: this.#actor.now,
    });
  }

  #ownAnswer({ container, server }: Query, question: DnsQuestion): DnsAnswer | undefined {
    const { hosts, kubernetes } = server;
    const listed = hosts && hostsAnswer(hosts, container.read(hosts.path) ?? '', question);
    if (listed || !kubernetes) return listed;
    const informers = this.#o.access.informersOf(container.podUid);
    const serial = Math.floor(this.state.changedAt / SECOND);
    let zone = this.#zones.get(kubernetes);
    if (!zone?.isCurrent(informers, serial))
      this.#zones.set(kubernetes, (zone = new ClusterZone(kubernetes, informers, serial)));
    return zone.answer(question);
  }

  /** Handles an upstream's answer, or the error of the last one. */
  #forwarded({ a, since, forward }: Forwarded, result: DnsAnswer | string): void {
    const query = a && this.#queryOf(a);
    if (!query) return;
    if (typeof result === 'string') this.#fail(query, result, forward, this.#actor.now - since);
    else this.#finish(query, { ...result, forwarded: true }, LOOKUP_US, this.#actor.now - since);
  }

  #fail(query: Query, error: string, forward?: ForwardPlugin, spentUs = 0): void {
    const { a, container, server } = query;
    const log = `[ERROR] plugin/errors: 2 ${a.question.name}. ${a.question.type}: ${error}`;
    if (server.errors && forward) {
      const source = { file: this.#o.instances.of(container).path, line: forward.line };
      const value = forward.upstreams.map((u) => u.ip).join(' ');
      container.cripple({ kind: 'address', log, setting: 'forward', value, source });
    } else if (server.errors) container.log(log);
    this.#send(query, SERVFAIL, LOOKUP_US, spentUs);
  }

  #finish(query: Query, found: DnsAnswer, us: number, spentUs = 0): void {
    const { a, container, server } = query;
    const { rewrite, cache } = server;
    const restored = rewrite
      ? rewriteName(rewrite, fullName(a.question.name)).restore(found)
      : found;
    const kept =
      cache &&
      this.#cache.keep({ podUid: container.podUid, cache }, a.question, restored, this.#actor.now);
    this.#send(query, kept ?? restored, us, spentUs);
  }

  #send({ a, container, server }: Query, answer: DnsAnswer, us: number, spentUs = 0): void {
    if (server.log && zoneOf(server.log, fullName(a.question.name)))
      container.log(logLine(a, answer, us + spentUs));
    this.#actor.after(us, 'dns.give', { a, answer, keepsOrder: !server.loadbalance || undefined });
  }

  /** Sends an answer. `loadbalance` shuffles its addresses each time. */
  #give({ a, answer, keepsOrder }: Giving): void {
    const { prng, sim, machine } = this.#actor;
    const kernel = sim.find(kernelName(machine));
    if (!kernel) return;
    const sent = answer.answers.length > 1 ? arranged(answer, prng, keepsOrder) : answer;
    const { packet, to, client, question } = a;
    if (packet.protocol === 'tcp')
      sim.schedule(kernel, sim.now, 'sockets.respond', { ...a, response: tcpAnswer(sent) });
    else
      sim.schedule(kernel, sim.now, 'sockets.resolved', {
        packet,
        to,
        client,
        question,
        answer: sent,
      });
  }
}

/** Puts a CNAME before its target's addresses, and shuffles those. */
function arranged(answer: DnsAnswer, prng: Prng, keepsOrder = false): DnsAnswer {
  const others = answer.answers.filter((r) => r.type !== 'A');
  const addresses = answer.answers.filter((r) => r.type === 'A');
  for (let i = keepsOrder ? 0 : addresses.length - 1; i > 0; i--) {
    const j = prng.int(i + 1);
    [addresses[i], addresses[j]] = [addresses[j]!, addresses[i]!];
  }
  return { ...answer, answers: [...others, ...addresses] };
}

function takes({ zone, except }: ForwardPlugin, name: string): boolean {
  return zoneOf([zone], name) !== undefined && !zoneOf(except, name);
}

function lastPlugin(server: DnsServer): string | undefined {
  const order = 'errors log loadbalance cache rewrite hosts kubernetes loop forward'.split(' ');
  return order.findLast((name) => name in server);
}

/** Formats a query for the plugin `log`, whose size of the answer is without the EDNS record. */
function logLine({ packet, question: q }: DnsArrived, answer: DnsAnswer, us: number): string {
  const { src, sport, protocol } = packet;
  const max = protocol === 'tcp' ? 65_535 : datagramMax(q);
  const query = `${q.type} IN ${q.name}. ${protocol} ${querySize(q)} false ${max}`;
  const size = messageSize({ ...q, edns: false }, answer);
  return `[INFO] ${src}:${sport} - ${sport} "${query}" ${answer.rcode} ${flagsOf(answer).join()} ${size} ${us / SECOND}s`;
}
