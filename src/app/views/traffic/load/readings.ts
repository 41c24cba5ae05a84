import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { MEASURED } from '../../../../engine/network/latency/measured.ts';
import { PROXY_US } from '../../../../engine/network/latency/proxyCosts.ts';
import type { ResponseTime } from '../../../../engine/network/latency/responseTime.ts';
import { responseTime } from '../../../../engine/network/latency/responseTime.ts';
import type { LoadPeriod } from '../../../../protocol/load.ts';
import { percentOf } from '../../../panels/load/percentOfResults.ts';

/** Returns a period's mode without the scheduler of ipvs. */
export const modeOf = ({ mode }: LoadPeriod): ProxyMode => mode.split(' ')[0] as ProxyMode;

/** Returns the periods that can be compared with the newest: those with the same keep-alive. */
export function comparable(periods: readonly LoadPeriod[]): readonly LoadPeriod[] {
  return periods.filter((p) => p.mode !== '' && p.keepAlive === periods.at(-1)!.keepAlive);
}

/** Returns the last period of each mode. */
export function lastByMode(periods: readonly LoadPeriod[]): Partial<Record<ProxyMode, LoadPeriod>> {
  return Object.fromEntries(comparable(periods).map((p) => [modeOf(p), p]));
}

/** Returns the share of a period's last calls that failed, in per cent; at least 1 if any did. */
export function failedPercent({ failed, calls }: LoadPeriod): number {
  const count = failed.reduce((sum, [, n]) => sum + n, 0);
  return percentOf(count, calls);
}

/**
 * Divides a measured time by cause. The model gives the parts of kube-proxy and of the rules; the
 * rest, with the server's own work, is common to all modes. An open connection passes no rules.
 */
export function partsOf(period: LoadPeriod, total: number, services: number): ResponseTime {
  const model = responseTime(MEASURED, modeOf(period) || 'nftables', services);
  const relayed = period.keepAlive && model.proxy > 0 ? 2 * PROXY_US.copy : model.proxy;
  const proxy = Math.min(total, relayed);
  const rules = period.keepAlive ? 0 : Math.min(total - proxy, model.rules);
  return { network: total - proxy - rules, proxy, rules, total };
}
