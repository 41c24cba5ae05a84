import type { HttpRequestLine } from '../sockets/PodServers.ts';
import { serverNameOf } from '../tls/handshake.ts';
import type { HttpRequest } from './NetRequest.ts';

const OWN_HEADERS = {
  curl: { 'User-Agent': 'curl/8.14.1', Accept: '*/*' },
  wget: { 'User-Agent': 'Wget' },
};

/** Returns `host:port`, without the scheme's own port unless wget was given it. */
export function authority({ host, port, namesPort, tls }: HttpRequest): string {
  return port === (tls ? 443 : 80) && !namesPort ? host : `${host}:${port}`;
}

/** Returns what a client sends. */
export function requestLine(r: HttpRequest): HttpRequestLine {
  const { method, path, body } = r;
  const headers = { Host: authority(r), ...(!r.relays && OWN_HEADERS[r.tool]), ...r.headers };
  return {
    path,
    headers,
    ...(r.tls && { tls: true }),
    ...(r.handshake && serverNameOf(r)),
    ...(method !== 'GET' && { method }),
    ...(body !== undefined && { body }),
  };
}
