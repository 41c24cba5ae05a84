import type { IptablesKernel } from '../iptables/IptablesKernel.ts';
import { hostPort } from '../model/ipFamily.ts';
import type { IpsetName } from './ipsets.ts';
import { IPSET_NAMES } from './ipsets.ts';

/** A server behind a virtual one; weight 0 takes no new connections. */
export interface RealServer {
  readonly address: string;
  readonly port: number;
  readonly weight: number;
}

/** A virtual server without its real servers. Models: pkg/proxy/ipvs/util/ipvs.go VirtualServer */
export interface VirtualServerSpec {
  readonly address: string;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly scheduler: string;
  /** A client's next connections go where its first one went, for `timeout` seconds. */
  readonly persistent: boolean;
  /** The scheduler mh hashes the port too. */
  readonly sourceHash: boolean;
  /** Seconds; 0 for none. */
  readonly timeout: number;
}

/** A virtual server with the real ones in the order in which they came. */
export interface VirtualServer {
  readonly spec: VirtualServerSpec;
  readonly realServers: readonly RealServer[];
}

/** Returns `TCP 10.96.0.1:80`: key of a virtual server. */
export function virtualServerKey(
  s: Pick<VirtualServerSpec, 'protocol' | 'address' | 'port'>,
): string {
  return `${s.protocol} ${hostPort(s.address, s.port)}`;
}

/** Returns `TCP 10.96.0.1:80/10.244.1.2:80` for a real server of the virtual server with a key. */
export function realServerKey(server: string, real: Omit<RealServer, 'weight'>): string {
  return `${server}/${hostPort(real.address, real.port)}`;
}

/** The connections of a real server. Only established TCP connections are active. */
export interface Load {
  readonly active: number;
  readonly inactive: number;
}

/** Returns the load of a real server by its `realServerKey`. */
export type LoadOf = (key: string) => Load;

/** The loads of a kernel without connections. */
export const NO_LOAD: LoadOf = () => ({ active: 0, inactive: 0 });

/** Returns the key of an entry among those of all sets. */
export function entryKey(set: IpsetName, entry: string): string {
  return `${set}\t${entry}`;
}

/** The ipvs mode's kernel state, as plain data. */
export interface IpvsData {
  readonly tables: IptablesKernel;
  /** By `virtualServerKey`. */
  readonly servers: Readonly<Record<string, VirtualServer>>;
  /** By set; a set without entries is left out. */
  readonly entries: Readonly<Partial<Record<IpsetName, Readonly<Record<string, true>>>>>;
  /** Ranges of KUBE-LOAD-BALANCER-SOURCE-CIDR by the entry before them. */
  readonly nets: Readonly<Record<string, readonly string[]>>;
  /** Addresses of kube-ipvs0. */
  readonly addresses: Readonly<Record<string, true>>;
}

function marked(names: Iterable<string>): Record<string, true> {
  const record: Record<string, true> = {};
  for (const name of names) record[name] = true;
  return record;
}

function netsOf(entries: Iterable<string>): IpvsData['nets'] {
  const nets: Record<string, string[]> = {};
  for (const entry of entries) {
    const at = entry.lastIndexOf(',');
    const key = entryKey('KUBE-LOAD-BALANCER-SOURCE-CIDR', entry.slice(0, at));
    (nets[key] ??= []).push(entry.slice(at + 1));
  }
  return nets;
}

/**
 * The ipvs mode's state in a node's kernel, for one family.
 * Models: linux/net/netfilter/ipvs, ipset, the device kube-ipvs0
 */
export class IpvsKernel {
  tables: IptablesKernel;
  readonly servers = new Map<string, VirtualServer>();
  readonly entries = new Map(IPSET_NAMES.map((set) => [set, new Set<string>()]));
  readonly addresses = new Set<string>();

  /** `tables` are the existing iptables rules. */
  constructor(tables: IptablesKernel) {
    this.tables = tables;
  }

  /** Returns the current state as plain data. */
  data(): IpvsData {
    const entries: Partial<Record<IpsetName, Readonly<Record<string, true>>>> = {};
    for (const [set, all] of this.entries) if (all.size > 0) entries[set] = marked(all);
    return {
      tables: this.tables,
      servers: Object.fromEntries(this.servers),
      entries,
      nets: netsOf(this.entries.get('KUBE-LOAD-BALANCER-SOURCE-CIDR')!),
      addresses: marked(this.addresses),
    };
  }
}
