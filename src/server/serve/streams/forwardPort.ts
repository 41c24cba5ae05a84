import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiRequest } from '../../../engine/apiserver/Request.ts';
import type { HttpResponse } from '../../../engine/network/sockets/PodServers.ts';
import { toBytes } from '../../../engine/shell/text/bytes.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { BodyReader } from '../http/BodyReader.ts';
import { respond, STALLED_MS, withStatus } from '../http/respond.ts';

/** One TCP connection of `port-forward`. */
export interface Forwarded {
  readonly port: string;
  readonly data: Duplex;
  readonly error: Duplex;
}

const bodies = new BodyReader();

/** Returns the headers with names as the simulated servers read them: `User-Agent`. */
function canonicalHeaders({ headers }: IncomingMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [
      name.replace(/\b[a-z]/g, (c) => c.toUpperCase()),
      String(value),
    ]),
  );
}

/** Serves a forwarded connection. Simulated servers take whole HTTP requests, so its bytes are parsed here. */
export function forwardPort(
  live: LiveCluster,
  request: ApiRequest,
  { port, data, error }: Forwarded,
): void {
  const fail = (message: string): void => {
    if (error.writable) error.end(message);
    data.end();
  };
  const server = createServer({ requireHostHeader: false }, (message, response) =>
    bodies.read(message, STALLED_MS, (bytes) => {
      if (!Buffer.isBuffer(bytes)) return respond(response, bytes);
      const body = {
        method: message.method,
        path: message.url,
        headers: canonicalHeaders(message),
        body: bytes.toString(),
      };
      live.send({ ...request, query: { ports: port }, body }, (answer) => {
        if (answer.code !== 101)
          return fail((withStatus(answer).body as { message: string }).message);
        const { status, server: Server, headers, body: text } = answer.body as HttpResponse;
        const type = `text/${/^\s*</.test(text) ? 'html' : 'plain'}; charset=utf-8`;
        respond(response, {
          code: status,
          headers: { 'Content-Type': type, ...(Server && { Server }), ...headers },
          body: Buffer.from(toBytes(text)),
        });
      });
    }),
  );
  server.on('clientError', () => fail(`not modelled: protocols other than HTTP/1 on port ${port}`));
  error.resume();
  data.on('finish', () => error.end()).on('close', () => error.end());
  // A client that has closed its side still gets its response. The stream has no timeouts.
  Object.assign(server, { httpAllowHalfOpen: true }).emit(
    'connection',
    Object.assign(data, { setTimeout: () => data }),
  );
}
