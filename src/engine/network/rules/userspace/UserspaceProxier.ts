import type { IptablesKernel, RuleEdit } from '../iptables/IptablesKernel.ts';
import { editRules, EMPTY_KERNEL, ensureChain, ensureJump } from '../iptables/IptablesKernel.ts';
import { familyOf } from '../model/ipFamily.ts';
import type { ProxyConfig } from '../model/ProxyConfig.ts';
import type { ProxiedPort } from '../model/ProxyTracker.ts';
import type { ProxyProtocol, ServicePortInfo } from '../model/ServicePortInfo.ts';
import type { Dial } from './dial.ts';
import { nextDial } from './dial.ts';
import type { PortRange } from './PortAllocator.ts';
import { PortAllocator } from './PortAllocator.ts';
import { PORTAL_CHAINS, PORTAL_JUMPS, portalRules } from './portalRules.ts';
import type { Draw } from './RoundRobin.ts';
import { RoundRobin } from './RoundRobin.ts';
import type { UserspaceService } from './userspaceState.ts';
import { userspaceState } from './userspaceState.ts';

/** A port of the node on which kube-proxy begins or stops to listen. */
export interface SocketEdit {
  readonly protocol: ProxyProtocol;
  readonly port: number;
  readonly open: boolean;
}

/** One sync: rules and sockets that were made or removed, and how many rules were checked. */
export interface UserspaceSync {
  readonly calls: readonly RuleEdit[];
  readonly sockets: readonly SocketEdit[];
  /** `iptables -C` runs: every sync checks every rule of every Service. */
  readonly checks: number;
}

/** Ports of Services that changed, by `namespace/name`; none for a Service that is gone. */
export type ChangedServices = ReadonlyMap<string, readonly ProxiedPort[]>;

interface Edits {
  readonly calls: RuleEdit[];
  readonly sockets: SocketEdit[];
}

function sameConfig(x: ServicePortInfo, y: ServicePortInfo): boolean {
  return (
    x.protocol === y.protocol &&
    x.port === y.port &&
    x.nodePort === y.nodePort &&
    x.clusterIP === y.clusterIP &&
    x.externalIPs.join() === y.externalIPs.join() &&
    x.loadBalancerVIPs.join() === y.loadBalancerVIPs.join() &&
    x.affinitySeconds > 0 === y.affinitySeconds > 0
  );
}

/** Returns tables with the mode's own chains as `from` has them. */
function withPortalChains({ filter, nat }: IptablesKernel, from: IptablesKernel): IptablesKernel {
  const tables = { filter: { ...filter }, nat: { ...nat } };
  for (const { table, chain } of PORTAL_CHAINS) tables[table][chain] = from[table][chain] ?? [];
  return tables;
}

/**
 * The userspace proxier, which 1.26 removed: a port of the node for every Service port, rules that
 * lead there, and a process that accepts, dials an endpoint and copies. IPv4 only; SCTP is not
 * served. It ignores traffic policies, hints and terminating endpoints: all ready endpoints serve.
 * Models: pkg/proxy/userspace, as of 1.25
 */
export class UserspaceProxier {
  readonly balancer: RoundRobin;
  readonly state: ReturnType<typeof userspaceState>;
  readonly ports: PortAllocator;
  readonly #hostIP: string;
  readonly #own: ReadonlySet<string>;

  constructor(config: ProxyConfig, range?: PortRange, state = userspaceState()) {
    this.state = state;
    this.balancer = new RoundRobin({ services: state.balanced });
    this.ports = new PortAllocator(this.state.usedPorts, range);
    this.#hostIP = config.nodeIPs.IPv4 ?? '';
    const all = config.interfaces.flatMap((i) => i.addresses).map((a) => a.replace(/\/.*$/, ''));
    this.#own = new Set(all.filter((ip) => familyOf(ip) === 'IPv4'));
  }

  /**
   * Resets the state at process start, and flushes the chains of the previous process, whose ports
   * are closed.
   * Models: iptablesFlush
   */
  restart(tables: IptablesKernel): void {
    const { services, names, listeners, sockets, balanced, usedPorts } = this.state;
    for (const m of [services, names, listeners, sockets, balanced, usedPorts]) m.clear();
    this.state.rules = 0;
    this.state.tables = withPortalChains(tables, EMPTY_KERNEL);
  }

  /** Removes all other rules. The next sync restores the jumps to its chains. */
  keepOwnChains(): void {
    this.state.tables = withPortalChains(EMPTY_KERNEL, this.state.tables);
  }

  /** Runs one sync at `now` (µs); `draw` chooses ports and the order of endpoints. */
  sync(changes: ChangedServices, now: number, draw: Draw): UserspaceSync {
    const edits: Edits = { calls: [], sockets: [] };
    this.#ensureJumps();
    for (const [service, ports] of changes) this.#service(service, ports, edits, draw);
    this.state.tables = editRules(this.state.tables, edits.calls);
    this.balancer.forgetStale(now);
    return { ...edits, checks: PORTAL_JUMPS.length + this.state.rules };
  }

  /** Passes changed endpoints to the balancer at once; no rule contains endpoints. */
  setEndpoints(ports: readonly ProxiedPort[], draw: Draw): void {
    for (const { port, endpoints } of ports) {
      if (!this.state.services.has(port.name)) continue;
      const ready = endpoints.filter((e) => e.ready).map((e) => e.address);
      this.balancer.setEndpoints(port.name, ready, draw);
    }
  }

  /** Returns the Service port that listens on a port of the node. */
  serviceAt(protocol: string, port: number): string | undefined {
    return this.state.listeners.get(`${protocol} ${port}`);
  }

  /** The first or next attempt to reach an endpoint for a client that connected. */
  dial(service: string, client: string, now: number, failed?: Dial): Dial | undefined {
    return nextDial(this.balancer, service, client, { now, failed });
  }

  #ensureJumps(): void {
    const { state } = this;
    for (const j of PORTAL_JUMPS) {
      const to = j.rule.target.to === 'chain' ? j.rule.target.chain : '';
      state.tables = ensureChain(state.tables, j.table, to);
      state.tables = ensureJump(state.tables, j, j.at);
    }
  }

  #service(service: string, ports: readonly ProxiedPort[], edits: Edits, draw: Draw): void {
    const served = ports.filter((p) => p.port.protocol !== 'sctp');
    const names = served.map((p) => p.port.name);
    for (const { port } of served) {
      const old = this.state.services.get(port.name);
      if (!old || !sameConfig(old.port, port)) {
        if (old) this.#close(old, edits);
        this.#open(port, edits, draw);
        this.balancer.setService(port.name, port.affinitySeconds > 0, port.affinitySeconds);
      }
    }
    this.setEndpoints(served, draw);
    for (const name of this.state.names.get(service) ?? []) {
      if (names.includes(name)) continue;
      const old = this.state.services.get(name);
      if (old) this.#close(old, edits);
      this.balancer.deleteService(name);
    }
    if (names.length > 0) this.state.names.set(service, names);
    else this.state.names.delete(service);
  }

  /** Starts to listen, and leads packets there; a taken address or port stays with its owner. */
  #open(port: ServicePortInfo, edits: Edits, draw: Draw): void {
    const proxyPort = this.ports.allocate(draw);
    if (proxyPort === undefined) return;
    const wanted = [port.clusterIP, ...port.externalIPs, ...port.loadBalancerVIPs]
      .filter((ip) => this.#own.has(ip))
      .map((ip) => `${ip}:${port.port}/${port.protocol}`);
    if (port.nodePort !== 0) wanted.push(`:${port.nodePort}/${port.protocol}`);
    const free = wanted.every((s) => (this.state.sockets.get(s) ?? port.name) === port.name);
    const sockets = free ? wanted : [];
    for (const s of sockets) this.state.sockets.set(s, port.name);
    const rules = free ? portalRules(port, proxyPort, this.#hostIP) : [];
    for (const r of rules) edits.calls.push({ do: 'append', ...r });
    this.state.rules += rules.length;
    edits.sockets.push({ protocol: port.protocol, port: proxyPort, open: true });
    this.state.listeners.set(`${port.protocol} ${proxyPort}`, port.name);
    this.state.services.set(port.name, { port, proxyPort, rules, sockets });
  }

  #close(old: UserspaceService, edits: Edits): void {
    for (const r of old.rules) edits.calls.push({ do: 'delete', ...r });
    this.state.rules -= old.rules.length;
    for (const s of old.sockets) this.state.sockets.delete(s);
    this.ports.release(old.proxyPort);
    edits.sockets.push({ protocol: old.port.protocol, port: old.proxyPort, open: false });
    this.state.listeners.delete(`${old.port.protocol} ${old.proxyPort}`);
    this.state.services.delete(old.port.name);
  }
}
