import type { ProxyMode } from '../../api/ProxyMode.ts';
import { isKernelMode } from '../../api/ProxyMode.ts';
import type { LatencyModel } from './LatencyModel.ts';
import { along, quantile } from './LatencyModel.ts';

/** The counts that determine a new connection's cost. */
export interface Met {
  /** Rules that were evaluated for the client's packet. */
  readonly rules: number;
  /** Rules that were evaluated for kube-proxy's own packet to the endpoint; userspace only. */
  readonly dialRules: number;
  /** Services in the list. */
  readonly services: number;
}

/** Returns the cost of the rules for a connection's packets, µs. */
export function rulesUs(m: LatencyModel, mode: ProxyMode, met: Met): number {
  if (isKernelMode(mode)) return along(m.walkUs.value, met.rules);
  const other = along(m.proxy.otherServiceUs.value, met.services);
  return along(m.proxy.walkUs.value, met.rules) + along(m.walkUs.value, met.dialRules) + other;
}

/** Returns the rule-independent cost: wire, sockets, tracking, and the userspace proxy. */
export function fixedUs(m: LatencyModel, mode: ProxyMode, u: number): number {
  if (!isKernelMode(mode)) return quantile(m.proxy.reachUs.value, u);
  return quantile(m.base.value, u) + m.setupUs[mode].value;
}

/** Returns the duration of `connect()`; in the userspace mode kube-proxy itself accepts. */
export function listenUs(m: LatencyModel, mode: ProxyMode, u: number): number {
  return isKernelMode(mode) ? fixedUs(m, mode, u) : quantile(m.proxy.listenUs.value, u);
}
