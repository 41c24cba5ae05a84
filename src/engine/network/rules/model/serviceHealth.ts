import type { ProxiedPort } from './ProxyTracker.ts';

/** A node's response on a Service's health check node port. */
export interface HealthAnswer {
  readonly port: number;
  /** 200 with a ready endpoint of its own, else 503: a load balancer then leaves the node out. */
  readonly status: 200 | 503;
  readonly body: string;
  readonly header: Readonly<Record<string, string>>;
}

/** Returns the answer of one Service. Models: pkg/proxy/healthcheck/service_health.go hcHandler */
function answer(service: string, port: number, count: number, healthy?: boolean): HealthAnswer {
  const [namespace, name] = service.split('/');
  const body = {
    service: { namespace, name },
    localEndpoints: count,
    serviceProxyHealthy: healthy,
  };
  return {
    port,
    status: count > 0 && healthy !== false ? 200 : 503,
    body: JSON.stringify(body, null, '\t'),
    header: {
      'Content-Type': 'application/json',
      'X-Content-Type-Options': 'nosniff',
      'X-Load-Balancing-Endpoint-Weight': String(count),
    },
  };
}

/**
 * Returns the responses of a node's health check node ports, by port. Terminating endpoints do not
 * count, and one with several ports counts once. `healthy` is true when kube-proxy synced recently,
 * and undefined for the eBPF agent, which does not say.
 */
export function serviceHealth(
  ports: readonly ProxiedPort[],
  healthy: boolean | undefined,
): readonly HealthAnswer[] {
  const byService = new Map<string, { readonly port: number; readonly ips: Set<string> }>();
  for (const { port: p, endpoints } of ports) {
    if (p.healthCheckNodePort === 0) continue;
    let found = byService.get(p.service);
    if (!found) byService.set(p.service, (found = { port: p.healthCheckNodePort, ips: new Set() }));
    for (const e of endpoints) if (e.isLocal && e.ready) found.ips.add(e.ip);
  }
  return [...byService]
    .map(([service, { port, ips }]) => answer(service, port, ips.size, healthy))
    .sort((x, y) => x.port - y.port);
}
