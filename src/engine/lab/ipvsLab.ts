import { ipvsData, ipvsLookup } from '../network/rules/ipvs/IpvsData.ts';
import { IpvsBalancer } from '../network/netfilter/IpvsBalancer.ts';
import { ipvsNetfilter } from '../network/netfilter/IpvsNetfilter.ts';
import type { LabInput, LabRules } from './LabRules.ts';

/** Virtual servers of the served Services: the others are found by a hash and cost nothing. */
export function ipvsLab({ config, served }: LabInput): LabRules {
  const lookup = ipvsLookup(ipvsData(served, config, 'IPv4'));
  return { mode: 'ipvs', netfilter: ipvsNetfilter(lookup, 'IPv4', new IpvsBalancer()) };
}
