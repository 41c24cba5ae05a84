import { SECOND } from '../../../sim/time.ts';
import { rfc3339Micro } from '../../../sim/rfc3339.ts';

/** Changes that wait longer than twice the sync period make kube-proxy unhealthy. */
const LATE_US = 60 * SECOND;

/** Inputs of kube-proxy's health. Times are in µs. */
export interface ProxyHealthFacts {
  readonly now: number;
  /** When the last sync ended; 0 before the first. */
  readonly updatedAt: number;
  /** When the oldest change came that is not in the kernel yet; 0: there is none. */
  readonly pendingSince: number;
  /** The Node is there, is not being deleted, and no autoscaler is about to take it away. */
  readonly nodeEligible: boolean;
}

/** Before the first sync kube-proxy is healthy, as upstream. */
export function isProxyHealthy({ now, updatedAt, pendingSince }: ProxyHealthFacts): boolean {
  return updatedAt === 0 || pendingSince === 0 || now - pendingSince < LATE_US;
}

/**
 * Returns kube-proxy's response on port 10256. `/healthz` reports whether load balancers may send
 * traffic to the node, `/livez` whether the process is healthy.
 * Models: pkg/proxy/healthcheck/proxy_health.go
 */
export function proxyHealth(
  path: string,
  f: ProxyHealthFacts,
): { readonly status: number; readonly body: string } {
  if (path !== '/healthz' && path !== '/livez') {
    return { status: 404, body: '404 page not found\n' };
  }
  const own = isProxyHealthy(f);
  const eligible = path === '/livez' || f.nodeEligible;
  const updated = f.updatedAt === 0 ? '0001-01-01T00:00:00Z' : rfc3339Micro(f.updatedAt);
  const body = {
    lastUpdated: own && eligible ? rfc3339Micro(f.now) : updated,
    currentTime: rfc3339Micro(f.now),
    ...(path === '/healthz' ? { nodeEligible: f.nodeEligible } : {}),
    healthy: own,
    ...(f.updatedAt === 0 ? {} : { status: { IPv4: { lastUpdated: updated, healthy: own } } }),
  };
  return { status: own && eligible ? 200 : 503, body: JSON.stringify(body) };
}
