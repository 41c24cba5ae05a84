import type { Prng } from '../../sim/Prng.ts';
import type { HopCosts } from '../path/Route.ts';
import { along, quantile } from './LatencyModel.ts';
import { MEASURED } from './measured.ts';

/** Pairs of veth that a first round trip passes. */
const VETHS = 4;

/** Upper bound of the rule list's length in simulated clusters. */
const RULES = 1000;

/**
 * The hop of the eBPF hook at `connect()`, µs. It is the clock's smallest step, because the packets
 * alone, without a translation, already take what `EBPF_RATIO` leaves of the time of nftables.
 */
export const CONNECT_HOOK_US = 1;

/** Returns the hop costs of a new connection; its quantile is drawn once. */
export function connectionCosts(prng: Prng): HopCosts {
  const { base, setupUs, walkUs } = MEASURED;
  const u = prng.int(1_000_000) / 1_000_000;
  return {
    vethUs: quantile(base.value, u) / VETHS,
    natUs: setupUs.iptables.value,
    ruleUs: along(walkUs.value, RULES) / RULES,
  };
}
