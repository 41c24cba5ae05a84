import type { HttpResponse } from '../../../../engine/network/sockets/PodServers.ts';

/** A request that the proxy does not pass on, or that got no response. */
export class ProxyError extends Error {
  readonly status: number;
  /** The type of the error in `Proxy-Status`. Models: RFC 9209 */
  readonly type: string;

  constructor(status: number, type: string, message: string) {
    super(message);
    this.status = status;
    this.type = type;
  }
}

/** Returns the proxy's own response for what was thrown. */
export function errorResponse(error: unknown): HttpResponse {
  const { status, type, message } =
    error instanceof ProxyError
      ? error
      : new ProxyError(500, 'proxy_internal_error', String(error));
  return {
    status,
    server: '',
    headers: { 'Proxy-Status': `kubarium; error=${type}`, 'X-Content-Type-Options': 'nosniff' },
    body: `kubarium: ${message}\n`,
  };
}
