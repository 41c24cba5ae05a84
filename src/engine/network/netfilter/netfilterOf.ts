import { ipvsLookup } from '../rules/ipvs/IpvsData.ts';
import { nftLookup } from '../rules/nftables/NftData.ts';
import type { NodeRules } from '../kernel/NodeRules.ts';
import { iptablesNetfilter } from './IptablesNetfilter.ts';
import type { IpvsBalancer } from './IpvsBalancer.ts';
import { ipvsNetfilter } from './IpvsNetfilter.ts';
import type { Netfilter } from './Netfilter.ts';
import { nftablesNetfilter } from './NftablesNetfilter.ts';

const made = new WeakMap<NodeRules, Netfilter>();

/**
 * Returns the function by which a node's rules judge packets; `balancer` is that of the node's
 * kernel, for the ipvs mode.
 */
export function netfilterOf(r: NodeRules, balancer: IpvsBalancer): Netfilter {
  if ('tables' in r) {
    if (!r.left) return iptablesNetfilter(r.tables);
    return ipvsNetfilter({ ...ipvsLookup(r.left), tables: r.tables }, 'IPv4', balancer);
  }
  // A balancer is a kernel's own, and so are the rules of the ipvs mode.
  if (r.mode === 'ipvs') return ipvsNetfilter(ipvsLookup(r.ipvs), 'IPv4', balancer);
  let n = made.get(r);
  if (!n) made.set(r, (n = nftablesNetfilter(nftLookup(r.shared, r.own), 'IPv4')));
  return n;
}
