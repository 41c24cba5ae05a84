import type { IncomingMessage, ServerResponse } from 'node:http';
import type { HttpResponse } from '../../../../engine/network/sockets/PodServers.ts';
import { toBytes } from '../../../../engine/go/bytes.ts';
import { headerValue, STALLED_MS } from './respond.ts';

const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/;

/** Node frames each response itself. */
const FRAMING = /^(?:connection|content-length|keep-alive|trailer|transfer-encoding)$/i;

/** Returns headers as the simulated servers read them: `User-Agent`, and repeated ones joined. */
export function canonicalHeaders({ headersDistinct }: IncomingMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headersDistinct).map(([name, values = []]) => [
      name.replace(/(?:^|-)[a-z]/g, (start) => start.toUpperCase()),
      Buffer.from(values.join(name === 'cookie' ? '; ' : ','), 'latin1').toString(),
    ]),
  );
}

/** Sends the response of a simulated server to a real client. */
export function sendSimulated(response: ServerResponse, answer: HttpResponse): void {
  if (response.destroyed) return;
  const { status, server, headers = {}, body } = answer;
  const bytes = toBytes(body);
  if (server !== '') response.setHeader('Server', headerValue(server));
  if (body !== '')
    response.setHeader(
      'Content-Type',
      `text/${/^\s*</.test(body) ? 'html' : 'plain'}; charset=utf-8`,
    );
  for (const [name, value] of Object.entries(headers)) {
    if (HEADER_NAME.test(name) && !FRAMING.test(name))
      response.setHeader(name, value.split('\n').map(headerValue));
  }
  if (status !== 204 && status !== 304) response.setHeader('Content-Length', bytes.length);
  response.setTimeout(STALLED_MS);
  response.writeHead(status >= 200 && status <= 999 ? status : 502).end(bytes);
}
