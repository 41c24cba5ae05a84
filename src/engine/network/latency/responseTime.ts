import type { Dataplane } from '../../api/Dataplane.ts';
import { isKernelMode, MODE_TRAITS } from '../../api/ProxyMode.ts';
import { WIRE } from '../../sim/Link.ts';
import type { Met } from './firstPacket.ts';
import { rulesUs } from './firstPacket.ts';
import type { Constant, LatencyModel } from './LatencyModel.ts';
import { quantile } from './LatencyModel.ts';
import { EBPF_RATIO, MEASURED, MEASURED_NFT } from './measured.ts';
import { PROXY_US } from './proxyCosts.ts';

/** The constants for each back end of iptables. Simulated nodes use the first. */
export const BACK_ENDS = { 'iptables-legacy': MEASURED, 'iptables-nft': MEASURED_NFT } as const;
export type BackEnd = keyof typeof BACK_ENDS;

/** Time that a server program needs for a small answer, µs. */
export const SERVE_US = 9;

/** What a Pod on another node adds in every mode: handshake and request each cross the wire twice. */
export const OTHER_NODE_US = 4 * WIRE.latencyUs;

/** The time from `connect()` to the first reply of a Pod on the client's node, by cause, µs. */
export interface ResponseTime {
  /** Packets, their translation and the server; the same in every mode of kube-proxy. */
  readonly network: number;
  /** The detour through the userspace proxy. */
  readonly proxy: number;
  /** Rules that are compared one after the other. */
  readonly rules: number;
  readonly total: number;
}

/** Returns the rule counts that grow with the Services. A lookup in a hash table does not. */
export function growingRules(mode: Dataplane, services: number, position = 0.5): Met {
  if (mode === 'ebpf') return { rules: 0, dialRules: 0, services };
  const { listsRules, relays } = MODE_TRAITS[mode];
  return {
    rules: listsRules ? services * position : 0,
    dialRules: relays ? services : 0,
    services,
  };
}

/**
 * Adds up the costs that the engine charges hop by hop (`connectionCosts`, `proxyCosts`), for a
 * random one of `services` Services. `share` is the quantile, both of the packets' speed and of the
 * Service's position in the list.
 */
export function responseTime(
  m: LatencyModel,
  mode: Dataplane,
  services: number,
  share = 0.5,
): ResponseTime {
  if (mode === 'ebpf') {
    const total = EBPF_RATIO.value * responseTime(m, 'nftables', services, share).total;
    return { network: total, proxy: 0, rules: 0, total };
  }
  const roundTrip = quantile(m.base.value, share);
  const network = 2 * roundTrip + MEASURED.setupUs.iptables.value / 2 + SERVE_US;
  // The proxy's two connections together pass six veth pairs, where a direct one passes eight.
  const proxy = MODE_TRAITS[mode].relays ? 3 * PROXY_US.copy + PROXY_US.dial - roundTrip / 2 : 0;
  // The userspace proxy was measured with iptables-legacy only.
  const costs = MODE_TRAITS[mode].relays ? MEASURED : m;
  const rules = rulesUs(costs, mode, growingRules(mode, services, share));
  return { network, proxy, rules, total: network + proxy + rules };
}

/** Returns the median time of a request on a connection that is already open. It meets no rules. */
export function openResponseTime(m: LatencyModel, mode: Dataplane): ResponseTime {
  const network = quantile(m.base.value, 0.5) + SERVE_US;
  const proxy = mode !== 'ebpf' && MODE_TRAITS[mode].relays ? 2 * PROXY_US.copy : 0;
  return { network, proxy, rules: 0, total: network + proxy };
}

/** Returns whether a mode's time is fitted to measurements or assumed. */
export function basisOf(m: LatencyModel, mode: Dataplane): Constant<unknown>['basis'] {
  if (mode === 'ebpf') return EBPF_RATIO.basis;
  return isKernelMode(mode) ? m.setupUs[mode].basis : m.proxy.reachUs.basis;
}

/**
 * Returns whether a real node takes longer than the model says: the estimate for ipvs leaves out
 * cache misses, and our eBPF hook does less than Cilium's.
 */
export function isLowerBound(mode: Dataplane): boolean {
  return mode === 'ipvs' || mode === 'ebpf';
}
