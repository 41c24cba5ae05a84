import type { IptablesKernel } from '../iptables/IptablesKernel.ts';
import type { IPFamily } from '../model/ipFamily.ts';
import { PortsInForce } from '../model/PortsInForce.ts';
import type { ProxyConfig } from '../model/ProxyConfig.ts';
import type { ProxiedPort } from '../model/ProxyTracker.ts';
import type { IpsetName } from './ipsets.ts';
import type { IpvsData, VirtualServer } from './IpvsKernel.ts';
import { entryKey } from './IpvsKernel.ts';
import { IpvsProxier } from './IpvsProxier.ts';

/**
 * Returns a kernel's content after a proxier's first sync. `before` are the tables that another
 * mode left.
 */
export function ipvsData(
  ports: readonly ProxiedPort[],
  config: ProxyConfig,
  family: IPFamily,
  before?: IptablesKernel,
): IpvsData {
  const proxier = new IpvsProxier(config, family, before);
  proxier.write(new PortsInForce().set(ports));
  return proxier.kernel.data();
}

/** The lookups that packet processing needs in the ipvs mode. */
export interface IpvsLookup {
  readonly tables: IptablesKernel;
  /** Whether an address is bound to kube-ipvs0. */
  owns(ip: string): boolean;
  server(key: string): VirtualServer | undefined;
  has(set: IpsetName, entry: string): boolean;
  /** Returns the ranges of the entries `key,range` of a set. */
  netsOf(set: IpsetName, key: string): readonly string[];
}

/** Returns the lookups over a kernel's data. */
export function ipvsLookup(d: IpvsData): IpvsLookup {
  return {
    tables: d.tables,
    owns: (ip) => d.addresses[ip] === true,
    server: (key) => d.servers[key],
    has: (set, entry) => d.entries[set]?.[entry] === true,
    netsOf: (set, key) => d.nets[entryKey(set, key)] ?? [],
  };
}
