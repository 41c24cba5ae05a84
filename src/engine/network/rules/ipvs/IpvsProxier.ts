import { mustDrain } from './draining.ts';
import type { IptablesKernel, TableInput } from '../iptables/IptablesKernel.ts';
import { EMPTY_KERNEL, ensureChain, ensureJump, restoreTable } from '../iptables/IptablesKernel.ts';
import type { IptablesTable } from '../iptables/IptablesRule.ts';
import { Claims } from '../model/Claims.ts';
import { hostPort } from '../model/ipFamily.ts';
import type { IPFamily } from '../model/ipFamily.ts';
import type { ProxyConfig } from '../model/ProxyConfig.ts';
import type { DueServices, ProxiedPort } from '../model/ProxyTracker.ts';
import type { IpsetName } from './ipsets.ts';
import { IPSET_NAMES } from './ipsets.ts';
import type { RealServer, VirtualServer, VirtualServerSpec } from './IpvsKernel.ts';
import { entryKey, IpvsKernel, virtualServerKey } from './IpvsKernel.ts';
import { IPVS_CHAINS, IPVS_JUMPS, ipvsRules } from './ipvsRules.ts';
import type {
  DeniedAddress,
  IpvsContext,
  IpvsServicePort,
  WantedServer,
} from './ipvsServicePort.ts';
import { ipvsContext, ipvsServicePort } from './ipvsServicePort.ts';

/** One call to IPVS or ipset. */
export type IpvsCall =
  | { readonly do: 'create-set'; readonly set: IpsetName }
  | { readonly do: 'add-entry' | 'del-entry'; readonly set: IpsetName; readonly entry: string }
  | {
      readonly do: 'add-virtual-server' | 'update-virtual-server' | 'delete-virtual-server';
      readonly server: VirtualServerSpec;
    }
  | {
      readonly do: 'add-real-server' | 'update-real-server' | 'delete-real-server';
      readonly server: VirtualServerSpec;
      readonly real: RealServer;
    };

/** One sync: its calls, and the input of `iptables-restore`. */
export interface IpvsSync {
  readonly calls: readonly IpvsCall[];
  readonly tables: Readonly<Record<IptablesTable, TableInput>>;
}

/** Connections, of both directions and also ended ones, that a real server still has. */
export type ConnectionCount = (server: VirtualServerSpec, real: RealServer) => number;

const NO_CONNECTIONS: ConnectionCount = () => 0;

function sameSpec(x: VirtualServerSpec, y: VirtualServerSpec): boolean {
  return (
    x.scheduler === y.scheduler &&
    x.persistent === y.persistent &&
    x.sourceHash === y.sourceHash &&
    x.timeout === y.timeout
  );
}

function addressOf(r: RealServer): string {
  return hostPort(r.address, r.port);
}

/** The set that holds the addresses of kube-ipvs0. */
const ADDRESSES: IpsetName = 'KUBE-IPVS-IPS';

/** The work that remains in a sync after the sets are filled. */
interface Work {
  /** By key; undefined for a server to delete. */
  readonly servers: Map<string, WantedServer | undefined>;
  /** Unused addresses of kube-ipvs0. */
  readonly unbound: Set<string>;
}

/** The Services that need each kernel object. */
interface AllClaims {
  readonly servers: Claims<WantedServer>;
  /** By `entryKey`. */
  readonly entries: Claims<true>;
  readonly addresses: Claims<true>;
}

function claim(claims: AllClaims, by: string, p: IpvsServicePort, wanted: boolean): void {
  const put = <T>(of: Claims<T>, key: string, value: T): void => {
    if (wanted) of.set(key, by, value);
    else of.remove(key, by);
  };
  for (const s of p.servers) put(claims.servers, virtualServerKey(s.spec), s);
  for (const e of p.entries) put(claims.entries, entryKey(e.set, e.entry), true);
  for (const ip of p.addresses) put(claims.addresses, ip, true);
}

interface RealServerSync {
  readonly wanted: Map<string, RealServer>;
  readonly connections: ConnectionCount;
  readonly calls: IpvsCall[] | undefined;
}

/**
 * The ipvs proxier of one family. Upstream computes everything at each sync; like ours, it makes
 * calls only for the changes.
 * Models: pkg/proxy/ipvs/proxier.go, graceful_termination.go
 */
export class IpvsProxier {
  readonly kernel: IpvsKernel;
  readonly state = {
    /** The ports of the last sync, by Service. */
    ports: new Map<string, readonly ProxiedPort[]>(),
    /** By Service: addresses that the node itself must not use. */
    denied: new Map<string, readonly DeniedAddress[]>(),
    /** Real servers that leave when their connections have ended: `TCP 10.96.0.1:80/10.1.2.3:80`. */
    leaving: new Map<string, true>(),
    needsFull: true,
    /** The sets exist. */
    hasSets: false,
  };
  readonly #config: ProxyConfig;
  readonly #family: IPFamily;
  readonly #context: IpvsContext;
  /** Built from the ports for partial syncs. */
  #claims: AllClaims | undefined;

  /** `before`: tables in which another mode has left something. */
  constructor(config: ProxyConfig, family: IPFamily, before: IptablesKernel = EMPTY_KERNEL) {
    this.kernel = new IpvsKernel(before);
    this.#config = config;
    this.#family = family;
    this.#context = ipvsContext(config, family);
  }

  /** Runs one sync. With `fails`, `iptables-restore` fails and the cleanup is skipped. */
  sync(tracker: DueServices, connections = NO_CONNECTIONS, fails = false): IpvsSync {
    const calls: IpvsCall[] = [];
    const tables = this.write(tracker, calls, connections, fails);
    return { calls, tables };
  }

  /** Like `sync`; records the calls only when `calls` is given. */
  write(
    tracker: DueServices,
    calls?: IpvsCall[],
    connections = NO_CONNECTIONS,
    fails = false,
  ): IpvsSync['tables'] {
    this.#ensure(calls);
    const all = this.state.needsFull || tracker.state.moved;
    const work = all ? this.#takeAll(tracker, calls) : this.#takeSome(tracker, calls);
    tracker.taken();
    for (const [key, want] of work.servers) {
      if (want) this.#serve(key, want, connections, calls);
    }
    const tables = this.#rules();
    this.state.needsFull = fails;
    if (!fails) {
      this.#restore(tables);
      this.#cleanUp(work, calls);
    }
    return tables;
  }

  /** Removes real servers whose connections have ended: upstream tries once a minute. */
  removeIdle(connections: ConnectionCount): readonly IpvsCall[] {
    const calls: IpvsCall[] = [];
    const names: string[] = [];
    this.state.leaving.forEach((_, name) => void names.push(name));
    for (const name of names) {
      const at = name.indexOf('/');
      const server = this.kernel.servers.get(name.slice(0, at));
      const real = server?.realServers.find((r) => addressOf(r) === name.slice(at + 1));
      if (server && real && connections(server.spec, real) > 0) continue;
      if (server && real) this.#delete(server, real, calls);
      this.state.leaving.delete(name);
    }
    return calls;
  }

  #ensure(calls: IpvsCall[] | undefined): void {
    const { kernel } = this;
    const chained = IPVS_CHAINS.reduce((k, [t, c]) => ensureChain(k, t, c), kernel.tables);
    kernel.tables = IPVS_JUMPS.reduce((k, j) => ensureJump(k, j), chained);
    if (this.state.hasSets) return;
    for (const set of IPSET_NAMES) calls?.push({ do: 'create-set', set });
    this.state.hasSets = true;
  }

  /** Processes all Services; kernel objects that none of them needs are stale. */
  #takeAll(tracker: DueServices, calls: IpvsCall[] | undefined): Work {
    const { servers, entries, addresses } = this.kernel;
    const left = new Map([...entries].map(([set, all]) => [set, new Set(all)]));
    const unbound = new Set(addresses);
    const work: Work = {
      servers: new Map([...servers.keys()].map((key) => [key, undefined])),
      unbound,
    };
    this.#claims = undefined;
    this.state.ports.clear();
    this.state.denied.clear();
    const due: string[] = [];
    tracker.state.services.forEach((_, s) => void due.push(s));
    for (const s of due.sort()) {
      for (const p of this.#takeUp(s, tracker)) {
        for (const x of p.servers) work.servers.set(virtualServerKey(x.spec), x);
        for (const { set, entry } of p.entries) {
          this.#fill(set, entry, true, calls);
          left.get(set)!.delete(entry);
        }
        for (const ip of p.addresses) {
          this.#bind(ip, calls);
          unbound.delete(ip);
        }
      }
    }
    left.set(ADDRESSES, unbound);
    for (const [set, old] of left) for (const e of old) this.#fill(set, e, false, calls);
    return work;
  }

  /** Processes the changed Services; others may still need the objects that these release. */
  #takeSome(tracker: DueServices, calls: IpvsCall[] | undefined): Work {
    const claims = (this.#claims ??= this.#allClaims());
    const work: Work = { servers: new Map(), unbound: new Set() };
    const due: string[] = [];
    tracker.state.changed.forEach((_, s) => void due.push(s));
    const old = due.flatMap((s) => this.#madeOf(s).map((p) => [s, p] as const));
    for (const [s, p] of old) claim(claims, s, p, false);
    const now = due.flatMap((s) => this.#takeUp(s, tracker).map((p) => [s, p] as const));
    for (const [s, p] of now) claim(claims, s, p, true);
    for (const [, p] of [...old, ...now]) {
      for (const { spec } of p.servers) {
        const key = virtualServerKey(spec);
        work.servers.set(key, claims.servers.get(key));
      }
      for (const { set, entry } of p.entries) {
        this.#fill(set, entry, claims.entries.get(entryKey(set, entry)) === true, calls);
      }
      for (const ip of p.addresses) {
        if (claims.addresses.get(ip)) {
          this.#bind(ip, calls);
        } else {
          this.#fill(ADDRESSES, ip, false, calls);
          work.unbound.add(ip);
        }
      }
    }
    return work;
  }

  #bind(ip: string, calls: IpvsCall[] | undefined): void {
    this.kernel.addresses.add(ip);
    this.#fill(ADDRESSES, ip, true, calls);
  }

  #fill(set: IpsetName, entry: string, wanted: boolean, calls: IpvsCall[] | undefined): void {
    const entries = this.kernel.entries.get(set)!;
    if (entries.has(entry) === wanted) return;
    calls?.push({ do: wanted ? 'add-entry' : 'del-entry', set, entry });
    if (wanted) entries.add(entry);
    else entries.delete(entry);
  }

  #allClaims(): AllClaims {
    const claims: AllClaims = {
      servers: new Claims(),
      entries: new Claims(),
      addresses: new Claims(),
    };
    for (const s of this.state.ports.keys()) {
      for (const p of this.#madeOf(s)) claim(claims, s, p, true);
    }
    return claims;
  }

  /** Returns a Service's kernel objects at the last sync. */
  #madeOf(service: string): readonly IpvsServicePort[] {
    const ports = this.state.ports.get(service) ?? [];
    return ports.map((p) => ipvsServicePort(p, this.#context));
  }

  /** Returns a Service's current kernel objects. */
  #takeUp(service: string, tracker: DueServices): readonly IpvsServicePort[] {
    const ports = tracker.portsOf(service);
    if (ports.length > 0) this.state.ports.set(service, ports);
    else this.state.ports.delete(service);
    const made = this.#madeOf(service);
    this.state.denied.delete(service);
    if (made.some((p) => p.denied.length > 0)) {
      this.state.denied.set(
        service,
        made.flatMap((p) => p.denied),
      );
    }
    return made;
  }

  /** Reconciles one virtual server and its real servers. */
  #serve(
    key: string,
    want: WantedServer,
    connections: ConnectionCount,
    calls: IpvsCall[] | undefined,
  ): void {
    const { servers } = this.kernel;
    const have = servers.get(key);
    const { spec } = want;
    if (!have) {
      calls?.push({ do: 'add-virtual-server', server: spec });
      for (const real of want.realServers)
        calls?.push({ do: 'add-real-server', server: spec, real });
      servers.set(key, want);
      return;
    }
    if (!sameSpec(have.spec, spec)) calls?.push({ do: 'update-virtual-server', server: spec });
    const wanted = new Map(want.realServers.map((r) => [addressOf(r), r]));
    const kept: RealServer[] = [];
    for (const r of have.realServers) {
      const stays = this.#keep(key, spec, r, { wanted, connections, calls });
      if (stays) kept.push(stays);
    }
    for (const real of wanted.values()) {
      calls?.push({ do: 'add-real-server', server: spec, real });
      kept.push(real);
    }
    servers.set(key, { spec, realServers: kept });
  }

  /** Returns a real server if it stays in the kernel; removes still-needed ones from `wanted`. */
  #keep(
    key: string,
    server: VirtualServerSpec,
    real: RealServer,
    { wanted, connections, calls }: RealServerSync,
  ): RealServer | undefined {
    const address = addressOf(real);
    const leaving = `${key}/${address}`;
    if (wanted.has(address) && !this.state.leaving.has(leaving)) {
      wanted.delete(address);
      return real;
    }
    if (wanted.has(address)) {
      // A draining server that is needed again is removed and re-added.
      this.state.leaving.delete(leaving);
      calls?.push({ do: 'delete-real-server', server, real });
      return undefined;
    }
    if (this.state.leaving.has(leaving)) return real;
    if (!mustDrain(server, connections(server, real))) {
      calls?.push({ do: 'delete-real-server', server, real });
      return undefined;
    }
    const idle = { ...real, weight: 0 };
    calls?.push({ do: 'update-real-server', server, real: idle });
    this.state.leaving.set(leaving, true);
    return idle;
  }

  #delete(server: VirtualServer, real: RealServer, calls: IpvsCall[] | undefined): void {
    calls?.push({ do: 'delete-real-server', server: server.spec, real });
    const realServers = server.realServers.filter((r) => r !== real);
    this.kernel.servers.set(virtualServerKey(server.spec), { ...server, realServers });
  }

  #rules(): IpvsSync['tables'] {
    const { denied } = this.state;
    return ipvsRules({
      config: this.#config,
      family: this.#family,
      isEmpty: (set) => this.kernel.entries.get(set)!.size === 0,
      denied: [...denied.keys()].sort().flatMap((s) => denied.get(s)!),
    });
  }

  #restore(tables: IpvsSync['tables']): void {
    const { filter, nat } = this.kernel.tables;
    this.kernel.tables = {
      filter: restoreTable(filter, tables.filter),
      nat: restoreTable(nat, tables.nat),
    };
  }

  /** Unbinds unused addresses and deletes unused virtual servers. */
  #cleanUp(work: Work, calls: IpvsCall[] | undefined): void {
    const { addresses, servers } = this.kernel;
    for (const ip of work.unbound) addresses.delete(ip);
    for (const [key, wanted] of work.servers) {
      const server = servers.get(key);
      if (!server || wanted) continue;
      calls?.push({ do: 'delete-virtual-server', server: server.spec });
      servers.delete(key);
    }
  }
}
