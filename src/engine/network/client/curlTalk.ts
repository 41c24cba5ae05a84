import type { HttpRequest } from './NetRequest.ts';
import type { Finding, Outcome } from './NetTask.ts';
import { requestLine } from './requestLine.ts';
import { curlTlsTalk, endsInHandshake } from './tlsOutput.ts';
import { isDottedQuad } from '../../go/ip.ts';

/** The kernel's error messages for a failed connection attempt. */
const FAILED: Readonly<Partial<Record<Outcome, string>>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
};

function sent(r: HttpRequest): readonly string[] {
  const { method = 'GET', path, headers: all } = requestLine(r);
  return [`${method} ${path} HTTP/1.1`, ...Object.entries(all).map(([k, v]) => `${k}: ${v}`), ''];
}

/**
 * Formats the connection log of `curl -v`. `headers` are the response's, if any; `error` is curl's
 * final error.
 * Models: curl 8.14 lib/connect.c, src/tool_cb_dbg.c
 */
export function curlTalk(r: HttpRequest, f: Finding, headers: string, error: string): string {
  const asked = !isDottedQuad(r.host) && r.address === '';
  const found = [`* Host ${r.host}:${r.port} was resolved.`, '* IPv6: (none)', `* IPv4: ${f.ip}`];
  const greeted = r.handshake && f.connectedUs > 0 ? curlTlsTalk(r, f) : [];
  const connected = f.connectedUs > 0 && !endsInHandshake(r, f);
  const isOwnLimit = f.outcome === 'timeout' && r.maxTimeUs > 0;
  const why = f.connectedUs > 0 || isOwnLimit ? undefined : FAILED[f.outcome];
  const own = `from ${f.localIP} port ${f.localPort}`;
  const given = [
    `* Added ${r.host}:${r.port}:${r.address} to DNS cache`,
    `* Hostname ${r.host} was found in DNS cache`,
  ];
  const lines = [
    ...(r.origin ? [`* Connecting to hostname: ${r.host}`, `* Connecting to port: ${r.port}`] : []),
    ...(r.address === '' ? [] : given),
    ...(asked && f.ip !== '' ? found : []),
    ...(f.ip === '' ? [] : [`*   Trying ${f.ip}:${r.port}...`]),
    ...(why ? [`* connect to ${f.ip} port ${r.port} ${own} failed: ${why}`] : []),
    ...greeted.map((line) => `* ${line}`),
    ...(connected ? [`* Connected to ${r.host} (${f.ip}) port ${r.port}`, '* using HTTP/1.x'] : []),
    ...(connected ? sent(r).map((l) => `> ${l}`) : []),
    ...(connected ? ['* Request completely sent off'] : []),
    ...(headers === ''
      ? []
      : headers
          .slice(0, -1)
          .split('\n')
          .map((l) => `< ${l}`)),
    ...(error === '' ? [] : [`* ${error}`]),
    error === ''
      ? `* Connection #0 to host ${r.host} left intact`
      : `* ${connected ? 'shutting down' : 'closing'} connection #0`,
  ];
  return `${lines.join('\n')}\n`;
}
