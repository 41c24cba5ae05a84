import type { HttpRequestLine } from '../sockets/PodServers.ts';
import type { HttpRequest } from './NetRequest.ts';

const OWN_HEADERS = {
  curl: { 'User-Agent': 'curl/8.14.1', Accept: '*/*' },
  wget: { 'User-Agent': 'Wget' },
};

/** Returns `host:port`, without the port 80 unless wget was given it. */
export function authority({ host, port, namesPort }: HttpRequest): string {
  return port === 80 && !namesPort ? host : `${host}:${port}`;
}

/** Returns what a client sends. */
export function requestLine(r: HttpRequest): HttpRequestLine {
  const { method, path, body } = r;
  const headers = { Host: authority(r), ...OWN_HEADERS[r.tool], ...r.headers };
  return {
    path,
    headers,
    ...(r.tls && { tls: true }),
    ...(method !== 'GET' && { method }),
    ...(body !== undefined && { body }),
  };
}
