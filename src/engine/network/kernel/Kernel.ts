import type { Dataplane } from '../../api/Dataplane.ts';
import type { ProxyMode } from '../../api/ProxyMode.ts';
import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { SECOND } from '../../sim/time.ts';
import type { Capture } from '../capture/Capture.ts';
import { Captures } from '../capture/Captures.ts';
import { EbpfState } from '../ebpf/EbpfState.ts';
import type { ServiceMaps } from '../rules/ebpf/ServiceMaps.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { IpvsBalancer } from '../netfilter/IpvsBalancer.ts';
import type { HookEnv, HookPacket, Netfilter, Transport } from '../netfilter/Netfilter.ts';
import type { RecentList } from '../netfilter/RecentList.ts';
import type { ConnectionPage } from './ConnectionRows.ts';
import { ROW_BYTES } from './ConnectionRows.ts';
import type { Judged } from './RuleLog.ts';
import { RuleLog } from './RuleLog.ts';
import { ConntrackTable } from './ConntrackTable.ts';
import type { NodeRules } from './NodeRules.ts';
import { ipvsOf } from './NodeRules.ts';
import { IpvsLoads, realServerOf } from './IpvsLoads.ts';
import type { IpvsTimeouts } from './IpvsTimeouts.ts';
import { USUAL_IPVS_TIMEOUTS } from './IpvsTimeouts.ts';
import { removedServers } from './removedServers.ts';
import type { LoadOf } from '../rules/ipvs/IpvsKernel.ts';
import { netfilterOf } from '../netfilter/netfilterOf.ts';
import type { RuleSource } from './proxyRules/RuleSource.ts';
import { sourceNetfilter } from './proxyRules/sourceRules.ts';
import type { IpvsCounters } from '../netfilter/IpvsCounters.ts';

/**
 * Rate limit of ICMP errors to one address: one per second, with a burst of six.
 * Models: linux icmp_ratelimit, inet_peer_xrlim_allow
 */
const ICMP_US = SECOND;
const ICMP_BURST = 6;

/** net.ipv4.ip_local_port_range */
export const LOCAL_PORTS: readonly [number, number] = [32_768, 60_999];

interface IcmpCredit {
  readonly us: number;
  readonly at: number;
}

/** Accepts every packet: a kernel without rules. */
const NO_RULES: Netfilter = {
  at: (_, p) => ({
    verdict: 'ACCEPT',
    masquerade: false,
    sticky: false,
    mark: p.mark,
    walked: 0,
    hits: [],
  }),
};

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'kernel', Kernel> {}
}

/**
 * A node's network kernel: kube-proxy's rules, eBPF maps, tracked connections, limits. It outlives every
 * process of the node and is reset when the node loses power.
 */
export class Kernel implements Part {
  readonly state = {
    rules: null as NodeRules | null,
    /** Is set instead of `rules` in a preset cluster. */
    source: undefined as RuleSource | undefined,
    connectionPages: new PMap<number, ConnectionPage>(),
    connectionCount: 0,
    nextConnection: 0,
    purgeAt: 0,
    conntrackMax: 0,
    conntrackFull: 0,
    matched: new PMap<string, number>(),
    judged: [] as readonly Judged[],
    /** Time at which a session affinity list last recorded an address, by `list address`. */
    recent: new PMap<string, number>(),
    icmp: new PMap<string, IcmpCredit>(),
    nextPort: LOCAL_PORTS[0],
    /** State of the IPVS schedulers. */
    ipvsLast: new PMap<string, string>(),
    ipvsTotals: new PMap<string, IpvsCounters>(),
    /** Is set if kube-proxy has configured them. */
    ipvsTimeouts: undefined as IpvsTimeouts | undefined,
    /** Programs of the node that listen beside its containers, by `tcp 34567`. */
    listening: new PMap<string, string>(),
    /** See `KERNEL_SWITCHES`. */
    ipForward: true,
    bridgeNetfilter: true,
    /** A rule of the user drops the VXLAN packets that arrive. */
    dropsTunnel: undefined as true | undefined,
    /** A setting of the whole cluster, so the kernel outside of its machines holds it. */
    backend: undefined as 'vxlan' | undefined,
    captures: [] as readonly Capture[],
  };
  readonly handlers = { deliverCaptures: () => this.captures.deliver() };
  readonly captures: Captures;
  readonly conntrack: ConntrackTable;
  readonly log: RuleLog;
  readonly ebpf: EbpfState;
  readonly balancer: IpvsBalancer;
  /** Is called when IPVS has accepted a TCP connection. */
  onVirtualConnection: (() => void) | undefined;
  readonly #actor: Actor;
  /** Derived at the first reading, because most schedulers need none. */
  #loads: IpvsLoads | undefined;
  /** Derived: the evaluator of some rules. It stays the same object, so that its judgements can be cached. */
  #judging: { readonly rules: NodeRules; readonly netfilter: Netfilter } | undefined;

  constructor(actor: Actor) {
    this.#actor = actor;
    this.conntrack = new ConntrackTable(this.state, {
      loads: () => this.#loads,
      ipvsTimeouts: () => (this.hasIpvs ? this.ipvsTimeouts : undefined),
      onAdded: ({ isVirtual, original }) => {
        // Keyframes keep the entries after they have expired.
        actor.sim.trace.countStored(ROW_BYTES);
        if (isVirtual && original.protocol === 'tcp') this.onVirtualConnection?.();
      },
    });
    this.captures = new Captures(actor, this.state);
    this.log = new RuleLog(this.state);
    this.balancer = new IpvsBalancer(this.loadOf, {
      last: this.state.ipvsLast,
      totals: this.state.ipvsTotals,
    });
    this.conntrack.clear();
    actor.addPart('kernel', this);
    this.ebpf = new EbpfState(actor);
  }

  /** Returns the connections that IPVS counts for a real server now. */
  readonly loadOf: LoadOf = (key) => {
    this.#loads ??= new IpvsLoads(this.conntrack.virtual(-Infinity), this.ipvsTimeouts);
    return this.#loads.of(key, this.#actor.now);
  };

  /** Whether it has virtual servers, also those that an earlier mode left. */
  get hasIpvs(): boolean {
    const { rules, source } = this.state;
    return source ? source.mode === 'ipvs' : ipvsOf(rules) !== undefined;
  }

  get ipvsTimeouts(): IpvsTimeouts {
    return this.state.ipvsTimeouts ?? USUAL_IPVS_TIMEOUTS;
  }

  /** Does what `ipvsadm --set` does: 0 leaves a timeout as it is. */
  setIpvsTimeouts({ tcp, udp }: IpvsTimeouts): void {
    this.touched();
    this.conntrack.purge(this.#actor.now);
    const old = this.ipvsTimeouts;
    this.state.ipvsTimeouts = { tcp: tcp || old.tcp, udp: udp || old.udp };
    this.#loads = undefined;
  }

  rebuild(): void {
    this.#loads = undefined;
    this.conntrack.rebuild();
  }

  onStop(how: StopKind): void {
    if (how !== 'power') return;
    this.state.listening.clear();
    this.state.ipForward = this.state.bridgeNetfilter = true;
    this.state.dropsTunnel = undefined;
    this.captures.close(() => true);
    this.state.rules = null;
    this.state.source = undefined;
    this.log.clear();
    this.state.recent.clear();
    this.state.icmp.clear();
    this.state.ipvsLast.clear();
    this.state.ipvsTotals.clear();
    this.state.ipvsTimeouts = undefined;
    this.#loads = undefined;
    this.conntrack.clear();
  }

  /** Must be called before another process's step (a packet, a system call) changes this kernel. */
  touched(): void {
    this.#actor.sim.changes(this.#actor);
  }

  /** Replaces kube-proxy's rules atomically. The same rules also reset the log, since a restored cluster has only a copy of them. */
  write(rules: NodeRules | null): void {
    this.touched();
    const [before, after] = [ipvsOf(this.state.rules), ipvsOf(rules)];
    this.#prepareTable(after !== undefined);
    this.state.rules = rules;
    this.balancer.retain(after?.servers ?? {});
    this.log.clear();
    // kube-proxy sets `expire_nodest_conn`, so the connections of a real server end with it.
    const removed = before && after && removedServers(before, after);
    if (removed?.size) this.conntrack.delete((c) => !!c.isVirtual && removed.has(realServerOf(c)));
  }

  /** Deletes all of kube-proxy's rules. The connections of IPVS end with its virtual servers. */
  deleteRules(): void {
    this.touched();
    if (this.hasIpvs) this.conntrack.delete((c) => c.isVirtual === true);
    this.state.source = undefined;
    this.write(null);
  }

  /** Entries that have ended must not return when other timeouts apply. */
  #prepareTable(getsIpvs: boolean): void {
    if (getsIpvs !== this.hasIpvs) this.conntrack.purge(this.#actor.now);
  }

  /** Like `write`, for rules that are generated on demand. */
  writeSource(source: RuleSource): void {
    this.touched();
    this.#prepareTable(source.mode === 'ipvs');
    this.state.source = source;
    this.log.clear();
  }

  /** Replaces the maps of the eBPF programs, and attaches these. Without maps, it detaches them. */
  writeMaps(maps: ServiceMaps | undefined): void {
    this.touched();
    if (maps) this.ebpf.state.maps = maps;
    else this.ebpf.detach();
    this.log.clear();
  }

  /** What a new connection to a Service meets first; undefined if nothing serves Services here. */
  get dataplane(): Dataplane | undefined {
    return this.ebpf.state.maps ? 'ebpf' : this.mode;
  }

  /** The mode that wrote the rules; undefined without rules. */
  get mode(): ProxyMode | undefined {
    return (this.state.source ?? this.state.rules)?.mode;
  }

  /** Opens or closes a listening port of a node program. */
  listen(protocol: Transport, port: number, program: string, on = true): void {
    this.touched();
    const key = `${protocol} ${port}`;
    if (on) this.state.listening.set(key, program);
    else if (this.state.listening.get(key) === program) this.state.listening.delete(key);
  }

  /** Closes all sockets of a program that has ended. */
  closeAll(program: string): void {
    this.touched();
    const { listening } = this.state;
    for (const key of listening.keys()) if (listening.get(key) === program) listening.delete(key);
  }

  /** Returns the running process of the node that listens on a port. */
  listener(protocol: Transport, port: number): Actor | undefined {
    if (this.state.listening.size === 0) return undefined;
    const program = this.state.listening.get(`${protocol} ${port}`);
    if (program === undefined) return undefined;
    const process = this.#actor.sim.find(`${this.#actor.machine}/${program}`);
    return process?.up ? process : undefined;
  }

  /** Returns the rules that judge a packet. */
  netfilterFor(packet: HookPacket): Netfilter {
    const { rules, source } = this.state;
    if (source) return sourceNetfilter(source, packet, this.balancer);
    if (!rules) return NO_RULES;
    if (this.#judging?.rules !== rules)
      this.#judging = { rules, netfilter: netfilterOf(rules, this.balancer) };
    return this.#judging.netfilter;
  }

  /** Returns the environment for rules. `local` tests for own addresses; `redirectTo` is one. */
  env(local: (ip: string) => boolean, redirectTo: string): HookEnv {
    const { prng } = this.#actor;
    const chance = (of: number): boolean => prng.int(of) === 0;
    return { isLocal: local, chance, redirectTo, recent: this.#recent };
  }

  readonly #recent: RecentList = {
    seen: (list, ip, seconds) => {
      const at = this.state.recent.get(`${list} ${ip}`);
      return at !== undefined && this.#actor.now - at < seconds * SECOND;
    },
    note: (list, ip) => this.state.recent.set(`${list} ${ip}`, this.#actor.now),
  };

  /** Returns a free local port for a connection that its process does not bind. */
  port(): number {
    const port = this.state.nextPort;
    this.state.nextPort = port >= LOCAL_PORTS[1] ? LOCAL_PORTS[0] : port + 1;
    return port;
  }

  /** Whether an ICMP error may be sent to an address now. */
  mayTell(ip: string): boolean {
    this.touched();
    const { now } = this.#actor;
    const full = ICMP_US * ICMP_BURST;
    const old = this.state.icmp.get(ip) ?? { us: full, at: now };
    const us = Math.min(full, old.us + now - old.at);
    const may = us >= ICMP_US;
    this.state.icmp.set(ip, { us: may ? us - ICMP_US : us, at: now });
    return may;
  }
}
