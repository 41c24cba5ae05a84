import { nftData, nftLookup, nftOwn } from '../network/rules/nftables/NftData.ts';
import { nftablesNetfilter } from '../network/netfilter/NftablesNetfilter.ts';
import type { LabInput, LabRules } from './LabRules.ts';

/** The table of the nftables mode: elements of other Services are found by a hash and cost nothing. */
export function nftablesLab({ config, served }: LabInput): LabRules {
  const lookup = nftLookup(nftData(served, config, 'IPv4'), nftOwn(served, config, 'IPv4'));
  return { mode: 'nftables', netfilter: nftablesNetfilter(lookup, 'IPv4') };
}
