import type { IptablesKernel } from '../rules/iptables/IptablesKernel.ts';
import { EMPTY_KERNEL } from '../rules/iptables/IptablesKernel.ts';
import type { IpvsData } from '../rules/ipvs/IpvsKernel.ts';
import type { NftOwn } from '../rules/nftables/NftData.ts';
import type { NftData } from '../rules/nftables/NftTable.ts';

/** kube-proxy's rules in a node's kernel. Plain data; nodes with equal rules share it. */
export type NodeRules =
  | {
      /** In the userspace mode each node has its own tables, because its ports are random. */
      readonly mode: 'iptables' | 'userspace';
      readonly tables: IptablesKernel;
      /** Leftovers of the ipvs mode, which the iptables mode does not remove. */
      readonly left?: IpvsData;
    }
  | { readonly mode: 'nftables'; readonly shared: NftData; readonly own: NftOwn }
  | { readonly mode: 'ipvs'; readonly ipvs: IpvsData };

/**
 * The rules that an iptables-based mode leaves to the next mode.
 * Models: cmd/kube-proxy/app platformCleanup
 */
export interface Leftover {
  readonly tables: IptablesKernel;
  readonly ipvs?: IpvsData;
}

/**
 * Returns the rules that remain when kube-proxy restarts in another mode that uses iptables. Nothing
 * remains from userspace, whose kube-proxy must run with `--cleanup` before a newer one starts.
 */
export function leftoverOf(r: NodeRules | null): Leftover | null {
  if (!r || r.mode === 'nftables' || r.mode === 'userspace') return null;
  let left = leftovers.get(r);
  if (!left) leftovers.set(r, (left = leftoverIn(r)));
  return left;
}

/** Nodes that share a rules object share its leftovers, and all that is derived from them. */
const leftovers = new WeakMap<NodeRules, Leftover>();

function leftoverIn(r: Exclude<NodeRules, { mode: 'nftables' }>): Leftover {
  if (r.mode === 'ipvs') return { tables: r.ipvs.tables, ipvs: r.ipvs };
  return r.left ? { tables: r.tables, ipvs: r.left } : { tables: r.tables };
}

/** Returns the virtual servers and IP sets of a kernel, also those that an earlier mode left. */
export function ipvsOf(r: NodeRules | null): IpvsData | undefined {
  if (!r || r.mode === 'nftables') return undefined;
  return r.mode === 'ipvs' ? r.ipvs : r.left;
}

/** Returns the iptables rules of a kernel. */
export function tablesOf(r: NodeRules | null): IptablesKernel {
  if (!r || r.mode === 'nftables') return EMPTY_KERNEL;
  return r.mode === 'ipvs' ? r.ipvs.tables : r.tables;
}

/** Returns the mode that wrote the rules; for ipvs with its scheduler: `ipvs rr`. */
export function modeName(r: NodeRules): string {
  if (r.mode !== 'ipvs') return r.mode;
  for (const key in r.ipvs.servers) return `ipvs ${r.ipvs.servers[key]!.spec.scheduler}`;
  return r.mode;
}

/** Counts the rules, elements or virtual servers that match Services; reported with each sync. */
export function rulesCount(r: NodeRules): number {
  switch (r.mode) {
    case 'iptables':
      return r.tables.nat['KUBE-SERVICES']?.length ?? 0;
    case 'userspace':
      return r.tables.nat['KUBE-PORTALS-CONTAINER']?.length ?? 0;
    case 'nftables':
      return Object.keys(r.shared.elements).length;
    case 'ipvs':
      return Object.keys(r.ipvs.servers).length;
  }
}

/** Returns whether an address is bound to kube-ipvs0, so that packets to it never leave the node. */
export function bindsAddress(r: NodeRules | null, ip: string): boolean {
  return ipvsOf(r)?.addresses[ip] === true;
}
