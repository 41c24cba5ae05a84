import { createServer } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiRequest, PodRequest } from '../../../../engine/api/Request.ts';
import { parseJson } from '../../../../engine/runtime/programs/parseJson.ts';
import type { RedisReply } from '../../../../engine/runtime/programs/redis/commands.ts';
import type { HttpResponse } from '../../../../engine/network/sockets/PodServers.ts';
import { toBytes } from '../../../../engine/go/bytes.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { BodyReader } from '../http/BodyReader.ts';
import { respond, STALLED_MS, withStatus } from '../http/respond.ts';
import { canonicalHeaders, sendSimulated } from '../http/simulatedHttp.ts';
import { encodeRedisReply, parseRedisCommand } from './redisProtocol.ts';

/** One TCP connection of `port-forward`. */
export interface Forwarded {
  readonly port: string;
  readonly data: Duplex;
  readonly error: Duplex;
}

/** Sends one request to the forwarded port. Throws when it gets no response. */
type Exchange = (request: Partial<PodRequest>) => Promise<HttpResponse>;

const bodies = new BodyReader();

function serveHttp(data: Duplex, exchange: Exchange, fail: (error: Error) => void): void {
  const server = createServer({ requireHostHeader: false }, (message, response) =>
    bodies.read(message, STALLED_MS, (bytes) => {
      if (!Buffer.isBuffer(bytes)) return respond(response, bytes);
      const { method = 'GET', url: path = '/' } = message;
      exchange({ method, path, headers: canonicalHeaders(message), body: bytes.toString() })
        .then((answer) => sendSimulated(response, answer))
        .catch(fail);
    }),
  );
  server.on('clientError', () =>
    fail(new Error('not modelled: protocols other than HTTP/1 and Redis')),
  );
  // A client that has closed its side still gets its response. The stream has no timeouts.
  Object.assign(server, { httpAllowHalfOpen: true }).emit(
    'connection',
    Object.assign(data, { setTimeout: () => data }),
  );
  data.resume();
}

async function serveRedis(data: Duplex, exchange: Exchange): Promise<void> {
  let unread: Buffer = Buffer.alloc(0);
  let Password = '';
  for await (const chunk of data.iterator({ destroyOnReturn: false })) {
    unread = Buffer.concat([unread, chunk as Buffer]);
    for (let next; (next = parseRedisCommand(unread)); unread = next.rest) {
      const { argv } = next;
      const answer = await exchange({
        path: JSON.stringify(argv),
        headers: { Protocol: 'redis', Password },
      });
      const reply = parseJson(answer.body) as RedisReply | undefined;
      if (reply === undefined) throw new Error('the server on this port is not Redis');
      const text = encodeRedisReply(reply);
      if (/^auth$/i.test(argv[0] ?? '') && text === '+OK\r\n') Password = argv.at(-1)!;
      await new Promise((resolve) => data.write(toBytes(text), resolve));
    }
  }
  data.end();
}

/**
 * Serves a forwarded connection. Simulated servers take whole requests, so its bytes are parsed
 * here. The first byte selects the protocol.
 */
export function forwardPort(
  live: LiveCluster,
  request: ApiRequest,
  { port, data, error }: Forwarded,
): void {
  const fail = ({ message }: Error): void => {
    if (error.writable) error.end(message);
    data.end();
  };
  const exchange: Exchange = async (body) => {
    const answer = await live.request({ ...request, query: { ports: port }, body });
    if (answer.code === 101) return answer.body as HttpResponse;
    throw new Error((withStatus(answer).body as { message: string }).message);
  };
  const endUnused = (): void => void data.end();
  error.resume();
  data.on('finish', () => error.end()).on('close', () => error.end());
  data.on('end', endUnused).once('data', (first: Buffer) => {
    data.off('end', endUnused).pause().unshift(first);
    if (first.toString('latin1', 0, 1) === '*') serveRedis(data, exchange).catch(fail);
    else serveHttp(data, exchange, fail);
  });
}
