import type { Prng } from '../../sim/Prng.ts';
import type { HopCosts } from '../path/Route.ts';
import { along, quantile } from './LatencyModel.ts';
import { MEASURED } from './measured.ts';

/** Pairs of veth that a first round trip passes. */
const VETHS = 4;

/** Upper bound of the rule list's length in simulated clusters. */
const RULES = 1000;

/** The hook at `connect()` and the tracking of its connection, in place of a packet's translation, µs. */
export const CONNECT_HOOK_US = 4;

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
