import { hostPort } from './rules/model/ipFamily.ts';
import type { ProxiedPort } from './rules/model/ProxyTracker.ts';
import type { Kernel } from '../network/kernel/Kernel.ts';

/**
 * Deletes UDP flows from Service addresses to endpoints that no longer serve, unless the Service
 * has no endpoints left. TCP is never cut.
 * Models: pkg/proxy/conntrack/cleanup.go CleanStaleEntries
 */
export function staleUdp(kernel: Kernel, ports: readonly ProxiedPort[], now: number): void {
  if (kernel.state.connections.size === 0) return;
  const serving = new Map<string, ReadonlySet<string>>();
  const nodePorts = new Map<number, ReadonlySet<string>>();
  for (const { port, choice } of ports) {
    if (port.protocol !== 'udp' || choice.reachable.length === 0) continue;
    const own = new Set(choice.reachable.map((e) => e.address));
    for (const ip of [port.clusterIP, ...port.externalIPs, ...port.loadBalancerVIPs]) {
      serving.set(hostPort(ip, port.port), own);
    }
    if (port.nodePort !== 0) nodePorts.set(port.nodePort, own);
  }
  if (serving.size === 0) return;
  kernel.conntrack.delete(({ original: o, reply: r, expires }) => {
    if (o.protocol !== 'udp' || expires <= now) return false;
    const own = serving.get(hostPort(o.dst, o.dport)) ?? nodePorts.get(o.dport);
    return own !== undefined && !own.has(hostPort(r.src, r.sport));
  });
}
