import { resolverConfig } from '../dns/ResolverConfig.ts';
import type { HttpRequest } from './NetRequest.ts';
import type { NetTask } from './NetTask.ts';
import { proxyRequest } from './proxyRequest.ts';
import type { Then } from './Then.ts';

/** An HTTP request of a machine's own process to an address. A limit of 0 µs is none. */
export interface HostFetch {
  readonly target: Parameters<typeof proxyRequest>[0];
  /** The name that the server's certificate must have, and the PEM of the authorities that it trusts. */
  readonly verifies?: { readonly host: string; readonly authorities: string };
  readonly connectTimeoutUs: number;
  readonly maxTimeUs: number;
  readonly then: Then;
}

/** Returns the input of the client that sends it. */
export function hostTask(
  machine: string,
  { target, verifies, connectTimeoutUs, maxTimeUs, then }: HostFetch,
): Pick<NetTask, 'request' | 'source' | 'resolver' | 'then'> {
  const plain = proxyRequest(target, connectTimeoutUs, maxTimeUs);
  const request: HttpRequest = verifies
    ? {
        ...plain,
        origin: { host: verifies.host, port: target.port },
        handshake: 'first',
        trust: { authorities: verifies.authorities, needsAlternativeNames: true },
      }
    : plain;
  return {
    request,
    source: { from: 'host', machine, ip: '' },
    resolver: resolverConfig('', ''),
    then,
  };
}
