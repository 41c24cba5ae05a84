import type { HttpRequestLine } from '../sockets/PodServers.ts';
import { serverNameOf } from '../tls/handshake.ts';
import type { HttpRequest } from './NetRequest.ts';

const OWN_HEADERS = {
  curl: { 'User-Agent': 'curl/8.14.1', Accept: '*/*' },
  wget: { 'User-Agent': 'Wget' },
};

/** Returns `host:port`, without the scheme's own port unless wget was given it. */
export function authority(r: HttpRequest): string {
  const { host, port } = r.origin ?? r;
  return port === (r.tls ? 443 : 80) && !r.namesPort ? host : `${host}:${port}`;
}

/** Returns a request's URL. */
export function urlOf(r: HttpRequest): string {
  return `http${r.tls ? 's' : ''}://${authority(r)}${r.path}`;
}

/** Derived: a load sends the same request many times. */
const knownLines = new WeakMap<HttpRequest, HttpRequestLine>();

/** Returns what a client sends. */
export function requestLine(r: HttpRequest): HttpRequestLine {
  // A proxy's request is sent once, and short-lived keys slow down the garbage collector.
  if (r.relays) return newLine(r);
  let line = knownLines.get(r);
  if (!line) knownLines.set(r, (line = newLine(r)));
  return line;
}

function newLine(r: HttpRequest): HttpRequestLine {
  const { method, path, body } = r;
  const headers = { Host: authority(r), ...(!r.relays && OWN_HEADERS[r.tool]), ...r.headers };
  return {
    path,
    headers,
    ...(r.tls && { tls: true }),
    ...(r.handshake ? serverNameOf(r) : r.serverName && { serverName: r.serverName }),
    ...(method !== 'GET' && { method }),
    ...(body !== undefined && { body }),
  };
}
