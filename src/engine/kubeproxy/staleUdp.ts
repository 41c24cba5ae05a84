import { hostPort } from '../network/rules/model/ipFamily.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import type { Kernel } from '../network/kernel/Kernel.ts';

/**
 * Deletes UDP flows from Service addresses to endpoints that no longer serve, unless the Service
 * has none that serves. Traffic policies, hints and termination do not count. TCP is never cut.
 * Models: pkg/proxy/conntrack/cleanup.go CleanStaleEntries
 */
export function staleUdp(kernel: Kernel, ports: readonly ProxiedPort[], now: number): void {
  if (kernel.conntrack.size === 0) return;
  const serving = new Map<string, ReadonlySet<string>>();
  const nodePorts = new Map<number, ReadonlySet<string>>();
  for (const { port, endpoints } of ports) {
    if (port.protocol !== 'udp') continue;
    const own = new Set(endpoints.filter((e) => e.serving).map((e) => e.address));
    if (own.size === 0) continue;
    for (const ip of [port.clusterIP, ...port.externalIPs, ...port.loadBalancerVIPs]) {
      serving.set(hostPort(ip, port.port), own);
    }
    if (port.nodePort !== 0) nodePorts.set(port.nodePort, own);
  }
  if (serving.size === 0) return;
  kernel.conntrack.delete(({ original: o, reply: r, expires, isVirtual }) => {
    if (o.protocol !== 'udp' || (expires <= now && !isVirtual)) return false;
    const own = serving.get(hostPort(o.dst, o.dport)) ?? nodePorts.get(o.dport);
    return own !== undefined && !own.has(hostPort(r.src, r.sport));
  });
}
