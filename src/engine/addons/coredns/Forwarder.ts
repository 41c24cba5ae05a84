import type { ForwardPlugin, Upstream } from '../../api/corefile/Corefile.ts';
import { zoneOf } from '../../api/corefile/Corefile.ts';
import type { Finished } from '../../network/client/NetClients.ts';
import type { DnsAnswer, DnsQuestion } from '../../network/dns/Dns.ts';
import { DNS_PORT } from '../../network/dns/Dns.ts';
import { NODE_DNS } from '../../network/dns/nodeResolver.ts';
import { resolverConfig } from '../../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../../network/kernel/KernelActor.ts';
import type { DnsArrived } from '../../network/sockets/messages.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { AddonContainer } from '../../startup/OwnContainer.ts';
import type { Instances } from './Instances.ts';

/** An upstream gets two seconds. */
const RESOLVER = resolverConfig('options timeout:2', '');

/** Queries under way on one machine. The limit ends a loop that no plugin has found. */
const QUERIES_MAX = 256;

/** How long the plugin `loop` tries to get its own query through. */
const LOOP_US = 30 * SECOND;

/** A query for upstreams. */
export interface Forwarded {
  readonly podUid: string;
  readonly question: DnsQuestion;
  readonly forward: ForwardPlugin;
  readonly since: number;
  /** The client's query; absent for that of the plugin `loop`. */
  readonly a?: DnsArrived;
  /** The upstreams that have failed. */
  readonly tries?: number;
}

/** The query of the plugin `loop`. */
interface LoopProbe {
  readonly query: Forwarded;
  readonly zone: string;
  readonly port: number;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'forwarder', Forwarder> {}
}

/** Returns whether an upstream is the machines' own resolver, which is no process of the simulation. */
export function isNodeResolver(upstream: Upstream | undefined): boolean {
  return upstream?.ip === NODE_DNS && upstream.port === DNS_PORT;
}

/** Sends queries to upstreams as packets from the Pod. Models: coredns plugin/forward, plugin/loop */
export class Forwarder implements Part {
  readonly mayBeAbsent = true;
  readonly state = {
    probes: [] as readonly LoopProbe[],
    /** The plugin of each Pod whose last query has failed, by its line. */
    failing: new PMap<string, number>(),
  };
  readonly handlers = {
    probe: (query: Forwarded) => this.ask(query),
    answered: (f: Finished<Forwarded>) => this.#answered(f),
  };
  readonly #actor: Actor;
  readonly #instances: Instances;
  readonly #done: (query: Forwarded, result: DnsAnswer | string) => void;

  /** `done` gets the answer to a client's query, or Go's error. */
  constructor(
    actor: Actor,
    instances: Instances,
    done: (query: Forwarded, result: DnsAnswer | string) => void,
  ) {
    this.#actor = actor;
    this.#instances = instances;
    this.#done = done;
    actor.addPart('forwarder', this);
  }

  onStart(): void {
    this.state.probes = [];
    this.state.failing.clear();
  }

  ask(query: Forwarded): void {
    const { sim, machine, id } = this.#actor;
    const { clients } = sim.find(`${machine}/kernel`) as KernelActor;
    const ip = this.#instances.containerOf(query.podUid)?.ip;
    const upstream = query.forward.upstreams[query.tries ?? 0];
    if (ip === undefined) return;
    if (!upstream) return this.#done(query, 'no healthy proxies');
    if (clients.state.tasks.size >= QUERIES_MAX)
      return this.#done(query, { rcode: 'REFUSED', answers: [] });
    const { name, type } = query.question;
    clients.begin({
      request: { kind: 'relay', name, type, server: upstream.ip, port: upstream.port },
      source: { from: ip === '' ? 'host' : 'pod', machine, ip },
      resolver: RESOLVER,
      then: { actor: id, what: 'forwarder.answered', data: query },
    });
  }

  /** Sends a query for a random name in the zone of each server with the plugin `loop`. */
  lookForLoops(container: AddonContainer): void {
    const { podUid } = container;
    const { prng, now } = this.#actor;
    const probes = this.state.probes.filter((p) => p.query.podUid !== podUid);
    for (const { loop, zone, port, forward: all } of this.#instances.of(container).corefile
      .servers) {
      const forward = all?.find((f) => zoneOf([f.zone], zone));
      if (!loop || !forward || isNodeResolver(forward.upstreams[0])) continue;
      const name = `${prng.int(2 ** 30)}.${prng.int(2 ** 30)}.${zone}`.replace(/\.+$/, '');
      const query: Forwarded = { podUid, question: { name, type: 'TXT' }, forward, since: now };
      probes.push({ query, zone, port });
      this.#actor.after(0, 'forwarder.probe', query);
    }
    this.state.probes = probes;
  }

  /** Ends a container whose own query has come back. Returns whether it has. */
  endsLoop(container: AddonContainer, { question, packet }: DnsArrived): boolean {
    const probe = this.state.probes.find(
      ({ query }) => query.podUid === container.podUid && query.question.name === question.name,
    );
    if (!probe) return false;
    const { upstreams, line } = probe.query.forward;
    const src = packet.dst.startsWith('127.') ? '127.0.0.1' : packet.src;
    const loop = `Loop (${src}:${packet.sport} -> :${probe.port}) detected for zone "${probe.zone}"`;
    const log = `[FATAL] plugin/loop: ${loop}, see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${question.name}."`;
    const source = { file: this.#instances.of(container).path, line };
    const value = upstreams.map((u) => u.ip).join(' ');
    container.exit({ kind: 'address', log, setting: 'forward', value, source }, 1);
    this.state.probes = this.state.probes.filter((p) => p !== probe);
    return true;
  }

  #answered({ data, finding }: Finished<Forwarded>): void {
    const { forward, tries = 0, a, since, podUid } = data;
    const answer = finding.asked.at(-1)?.answer;
    const { failing } = this.state;
    if (answer && failing.get(podUid) === forward.line) {
      failing.delete(podUid);
      this.#instances.containerOf(podUid)?.recover();
    }
    if (answer) return this.#done(data, answer);
    if (tries + 1 < forward.upstreams.length) return this.ask({ ...data, tries: tries + 1 });
    failing.set(podUid, forward.line);
    const isProbe =
      !a && this.state.probes.some((p) => p.query.question.name === data.question.name);
    if (isProbe && this.#actor.now < since + LOOP_US)
      this.#actor.after(SECOND, 'forwarder.probe', { ...data, tries: 0 });
    const { ip, port } = forward.upstreams[tries]!;
    const why =
      finding.unanswered?.[0]?.why === 'refused' ? 'read: connection refused' : 'i/o timeout';
    return this.#done(
      data,
      `read udp ${finding.localIP}:${finding.localPort}->${ip}:${port}: ${why}`,
    );
  }
}
