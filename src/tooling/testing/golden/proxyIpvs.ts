import type { Netfilter } from '../../../engine/network/netfilter/Netfilter.ts';
import { ipvsNetfilter } from '../../../engine/network/netfilter/IpvsNetfilter.ts';
import type { IptablesKernel } from '../../../engine/network/rules/iptables/IptablesKernel.ts';
import {
  EMPTY_KERNEL,
  ensureChain,
  ensureJump,
  restoreTable,
  restoreText,
  saveText,
} from '../../../engine/network/rules/iptables/IptablesKernel.ts';
import type { IptablesTable } from '../../../engine/network/rules/iptables/IptablesRule.ts';
import { writtenBody } from '../../../engine/network/rules/iptables/ruleText.ts';
import type { IpsetName } from '../../../engine/network/rules/ipvs/ipsets.ts';
import { IPSET_NAMES, ipsetName, IPSETS } from '../../../engine/network/rules/ipvs/ipsets.ts';
import { ipvsData, ipvsLookup } from '../../../engine/network/rules/ipvs/IpvsData.ts';
import type {
  IpvsData,
  RealServer,
  VirtualServer,
} from '../../../engine/network/rules/ipvs/IpvsKernel.ts';
import { virtualServerKey } from '../../../engine/network/rules/ipvs/IpvsKernel.ts';
import type { IpvsCall, IpvsSync } from '../../../engine/network/rules/ipvs/IpvsProxier.ts';
import { IpvsProxier } from '../../../engine/network/rules/ipvs/IpvsProxier.ts';
import { IPVS_CHAINS, IPVS_JUMPS } from '../../../engine/network/rules/ipvs/ipvsRules.ts';
import type { IPFamily } from '../../../engine/network/rules/model/ipFamily.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import type { ProxyConfig } from '../../../engine/network/rules/model/ProxyConfig.ts';
import type {
  ProxiedPort,
  ProxyTracker,
} from '../../../engine/network/rules/model/ProxyTracker.ts';
import { givenSysctl } from './proxyIptables.ts';

const PERSISTENT = 0x1;
const SOURCE_HASH = 0x10;

/** The recorder's kernel had no ip_vs: rules that need it were not loaded. */
const NOT_LOADED = 'not loaded: this kernel has no ip_vs, so rules with -m ipvs are refused';

function byBytes(x: string, y: string): number {
  return x < y ? -1 : x > y ? 1 : 0;
}

function byAddress(x: RealServer, y: RealServer): number {
  return byBytes(hostPort(x.address, x.port), hostPort(y.address, y.port));
}

function byServer(x: VirtualServer, y: VirtualServer): number {
  return (
    byBytes(x.spec.address, y.spec.address) ||
    x.spec.port - y.spec.port ||
    byBytes(x.spec.protocol, y.spec.protocol)
  );
}

function serversOf(d: IpvsData): readonly VirtualServer[] {
  return Object.values(d.servers).sort(byServer);
}

function entriesOf(d: IpvsData, set: IpsetName): readonly string[] {
  return Object.keys(d.entries[set] ?? {}).sort();
}

function shown({ spec, realServers }: VirtualServer): Record<string, unknown> {
  const flags = (spec.persistent ? PERSISTENT : 0) | (spec.sourceHash ? SOURCE_HASH : 0);
  const flagNames = [
    ...(spec.persistent ? ['persistent'] : []),
    ...(spec.sourceHash ? ['sourceHash'] : []),
  ];
  return {
    address: spec.address,
    port: spec.port,
    protocol: spec.protocol,
    scheduler: spec.scheduler,
    flags,
    ...(flagNames.length > 0 ? { flagNames } : {}),
    timeout: spec.timeout,
    realServers: [...realServers].sort(byAddress),
  };
}

function callText(c: IpvsCall, f: IPFamily): string {
  switch (c.do) {
    case 'create-set':
      return `${c.do} ${ipsetName(c.set, f)} ${IPSETS[c.set].type}`;
    case 'add-entry':
    case 'del-entry':
      return `${c.do} ${ipsetName(c.set, f)} ${c.entry}`;
    case 'add-virtual-server':
    case 'update-virtual-server':
    case 'delete-virtual-server':
      return `${c.do} ${virtualServerKey(c.server)}`;
    default: {
      const real = hostPort(c.real.address, c.real.port);
      const weight = c.do === 'delete-real-server' ? '' : ` weight ${c.real.weight}`;
      return `${c.do} ${virtualServerKey(c.server)} -> ${real}${weight}`;
    }
  }
}

function ensured(): readonly string[] {
  return [
    ...IPVS_CHAINS.map(([table, chain]) => `ensure-chain ${table} ${chain}`),
    ...IPVS_JUMPS.map((j) => `ensure-rule ${j.table} -I ${j.rule.chain} ${writtenBody(j.rule)}`),
  ];
}

/** The state of a sync, the rules for denied addresses sorted: upstream a Go map orders them. */
export function sortDenied(state: Record<string, unknown>): Record<string, unknown> {
  const written = state['written'] as Readonly<Record<IptablesTable, string>> | undefined;
  if (!written) return state;
  const lines = written.filter.split('\n');
  const denied = lines.filter((l) => l.startsWith(DENIED)).sort();
  const filter = lines.map((l) => (l.startsWith(DENIED) ? denied.shift()! : l)).join('\n');
  return { ...state, written: { ...written, filter } };
}

const DENIED = '-A KUBE-IPVS-OUT-FILTER ';

/** The ipvs proxier of one family, as the recording drove it: one sync per step. */
export class ReplayIpvs {
  readonly #proxier: IpvsProxier;
  readonly #config: ProxyConfig;
  readonly #family: IPFamily;
  #ports: readonly ProxiedPort[] = [];
  /** The recorder's own tables: they lack what could not be loaded there. */
  #loaded: IptablesKernel = EMPTY_KERNEL;

  constructor(config: ProxyConfig, family: IPFamily) {
    this.#proxier = new IpvsProxier(config, family);
    this.#config = config;
    this.#family = family;
  }

  /** Uses the same rules as a running cluster's kernels, unless the last sync was refused. */
  get netfilter(): Netfilter {
    const data = this.#proxier.state.needsFull
      ? this.#proxier.kernel.data()
      : ipvsData(this.#ports, this.#config, this.#family);
    return ipvsNetfilter(ipvsLookup(data), this.#family);
  }

  /** Runs one sync and returns the state in the recording's format. */
  sync(tracker: ProxyTracker, fails: boolean): Record<string, unknown> {
    this.#ports = tracker.ports();
    const made = this.#proxier.sync(tracker, undefined, fails);
    const data = this.#proxier.kernel.data();
    const f = this.#family;
    const sets = [...IPSET_NAMES].sort((x, y) => byBytes(ipsetName(x, f), ipsetName(y, f)));
    const asksIpvs = made.tables.filter.rules.some((r) => r.matches.some((m) => m.is === 'ipvs'));
    this.#load(made, !fails, asksIpvs);
    const text = (t: IptablesTable): string => saveText(t, this.#loaded[t], f === 'IPv6');
    return {
      ...(serversOf(data).length > 0 ? { virtualServers: serversOf(data).map(shown) } : {}),
      ipsets: Object.fromEntries(
        sets.map((s) => [ipsetName(s, f), { type: IPSETS[s].type, entries: entriesOf(data, s) }]),
      ),
      ...(this.#addresses().length > 0 ? { kubeIpvs0Addresses: this.#addresses() } : {}),
      ...(made.calls.length > 0
        ? { calls: made.calls.map((c) => callText(c, f)).sort(byBytes) }
        : {}),
      ensured: ensured(),
      written: {
        filter: restoreText('filter', made.tables.filter),
        nat: restoreText('nat', made.tables.nat),
      },
      ...(asksIpvs && !fails
        ? { saveError: NOT_LOADED }
        : { save: { filter: text('filter'), nat: text('nat') } }),
      sysctl: this.#sysctl(),
      counts: this.#counts(made),
    };
  }

  /** One table is loaded after the other: `nat` is there also when `filter` is refused. */
  #load({ tables }: IpvsSync, takes: boolean, asksIpvs: boolean): void {
    const chained = IPVS_CHAINS.reduce((k, [t, c]) => ensureChain(k, t, c), this.#loaded);
    const { filter, nat } = IPVS_JUMPS.reduce((k, j) => ensureJump(k, j), chained);
    this.#loaded = {
      filter: takes && !asksIpvs ? restoreTable(filter, tables.filter) : filter,
      nat: takes ? restoreTable(nat, tables.nat) : nat,
    };
  }

  #addresses(): readonly string[] {
    return [...this.#proxier.kernel.addresses].sort();
  }

  #sysctl(): Record<string, number> {
    return {
      ...givenSysctl(this.#config),
      'net/ipv4/ip_forward': 1,
      'net/ipv4/vs/conntrack': 1,
      'net/ipv4/vs/expire_nodest_conn': 1,
      'net/ipv4/vs/expire_quiescent_template': 1,
      ...(this.#config.ipvsStrictARP
        ? { 'net/ipv4/conf/all/arp_announce': 2, 'net/ipv4/conf/all/arp_ignore': 1 }
        : {}),
    };
  }

  #counts(made: IpvsSync): Record<string, number> {
    const data = this.#proxier.kernel.data();
    const servers = serversOf(data);
    const counts: Record<string, number> = {
      'kube-ipvs0.addresses': this.#addresses().length,
    };
    if (servers.length > 0) {
      counts['virtualServers'] = servers.length;
      counts['realServers'] = servers.reduce((n, s) => n + s.realServers.length, 0);
    }
    for (const s of IPSET_NAMES) {
      counts[`ipset.${ipsetName(s, this.#family)}`] = entriesOf(data, s).length;
    }
    for (const t of ['filter', 'nat'] as const) {
      counts[`${t}.chains`] = made.tables[t].chains.length;
      counts[`${t}.rules`] = made.tables[t].rules.length;
    }
    return counts;
  }
}
