import { AT_WEIGHT_ZERO } from '../../engine/network/netfilter/IpvsNetfilter.ts';
import type { Flight } from '../../engine/network/path/Flight.ts';

/** Returns whether IPVS refused a packet because its hash leads to a removed endpoint. */
export function metDrainingServer({ hops }: Flight): boolean {
  return hops.at(-1)?.rules.some(({ text }) => text.endsWith(AT_WEIGHT_ZERO)) ?? false;
}
