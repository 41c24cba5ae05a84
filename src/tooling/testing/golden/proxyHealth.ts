import type { IPFamily } from '../../../engine/network/rules/model/ipFamily.ts';
import { nodePortAddresses } from '../../../engine/network/rules/model/ProxyConfig.ts';
import type { HealthAnswer } from '../../../engine/network/rules/model/serviceHealth.ts';
import { serviceHealth } from '../../../engine/network/rules/model/serviceHealth.ts';
import type { ProxyCase, ProxyReplay, RecordedAnswer } from './ProxyReplay.ts';

/**
 * The families in the order in which the recorder reached their proxiers: it queried every IPv4
 * address of the node first, then those of IPv6 but loopback, and the last mode's response was
 * kept.
 */
function askedFamilies(c: ProxyCase): readonly IPFamily[] {
  const { config } = c;
  const primary = c.modes?.at(-1) === 'nftables' && config.nodePortAddresses.length === 0;
  const served = primary ? { ...config, nodePortAddresses: ['primary'] } : config;
  return (['IPv4', 'IPv6'] as const).filter((f) => {
    const { all, ips } = nodePortAddresses(served, f);
    return all || ips.some((ip) => ip !== '::1');
  });
}

/** Returns a node's current health check responses for all Services that have a check. */
export function healthAnswers(
  c: ProxyCase,
  proxiers: ReadonlyMap<IPFamily, ProxyReplay>,
): readonly RecordedAnswer[] {
  const answers = new Map<number, HealthAnswer>();
  for (const family of askedFamilies(c)) {
    for (const a of serviceHealth(proxiers.get(family)?.served ?? [], true)) {
      if (!answers.has(a.port)) answers.set(a.port, a);
    }
  }
  const [any] = proxiers.values();
  return (any?.healthPorts() ?? []).map(
    (port) => answers.get(port) ?? { port, status: 0, body: 'no listener' },
  );
}
