import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { createServer, STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { withoutHopByHop } from '../../../../engine/network/sockets/hopByHop.ts';
import type {
  HttpRequestLine,
  HttpResponse,
} from '../../../../engine/network/sockets/PodServers.ts';
import { NO_HANDSHAKE } from '../../../../engine/network/tls/handshake.ts';
import { fromBytes } from '../../../../engine/go/bytes.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { BodyReader } from '../http/BodyReader.ts';
import { STALLED_MS } from '../http/respond.ts';
import { canonicalHeaders, sendSimulated } from '../http/simulatedHttp.ts';
import { hasRecord, isTls, serverNameIn } from './clientHello.ts';
import type { Destination } from './OutsideClient.ts';
import { OutsideClient } from './OutsideClient.ts';
import { errorResponse, ProxyError } from './ProxyError.ts';
import { ServerKeys } from './ServerKeys.ts';
import { readBuffered } from '../http/readBuffered.ts';

const CONNECTIONS_MAX = 2000;
const HEADER_BYTES_MAX = 64 << 10;

const AUTHORITY = /^([\w.-]{1,253}|\[[\da-f:.]+\])(?::(\d{1,5}))?$/i;

/** Headers that Node's server has dealt with. */
const ANSWERED = /^(?:Expect|Http2-Settings)$/;

/** The fatal alert `unrecognized_name`. */
const ALERT = Buffer.from([0x15, 3, 3, 0, 2, 2, 112]);

const NO_ORIGIN = 'this port is an HTTP proxy, not a web server: curl -x THIS_ADDRESS http://HOST/';

function badRequest(text: string, status = 400): ProxyError {
  return new ProxyError(status, 'http_request_error', text);
}

/** Names this proxy in a message that it passes on outside of a tunnel. */
function withVia<M extends Pick<HttpRequestLine, 'headers'>>(message: M, version: string): M {
  const Via = [message.headers['Via'], `${version} kubarium`].filter(Boolean).join(', ');
  return { ...message, headers: { ...message.headers, Via } };
}

/** Ends a connection whose CONNECT has failed. */
function refuse(socket: Duplex, { status, headers, body }: HttpResponse): void {
  const all = { ...headers, 'Content-Length': Buffer.byteLength(body), Connection: 'close' };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.resume().end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${lines.join('')}\r\n${body}`);
}

/** Returns the first bytes of a tunnel, or the first record of TLS, and leaves them unread. */
function peek(socket: Duplex): Promise<Buffer> {
  return new Promise((resolve) => {
    let bytes = Buffer.alloc(0);
    const read = (): void => {
      bytes = Buffer.concat([bytes, readBuffered(socket)]);
      if (bytes.length === 0 || (isTls(bytes) && !hasRecord(bytes))) return;
      socket.off('readable', read).unshift(bytes);
      resolve(bytes);
    };
    socket.on('readable', read);
  });
}

/**
 * An HTTP proxy through which real clients send requests from the simulated machine outside of the
 * cluster. It ends tunnels itself, because simulated servers take whole requests. It serves no
 * request in origin form outside of a tunnel, which is all that a web page can send to a port.
 */
export class OutsideProxy {
  readonly server: Server;
  readonly #client: OutsideClient;
  readonly #keys: ServerKeys;
  readonly #bodies = new BodyReader();
  /** The destination of each socket that is the inside of a tunnel. */
  readonly #tunnels = new WeakMap<Duplex, Destination>();

  constructor(live: LiveCluster, log: (line: string) => void) {
    this.#client = new OutsideClient(live);
    this.#keys = new ServerKeys(live, log);
    const options = {
      maxHeaderSize: HEADER_BYTES_MAX,
      headersTimeout: STALLED_MS,
      keepAliveTimeout: STALLED_MS,
      connectionsCheckingInterval: 1000,
    };
    this.server = createServer(options, (message, response) => this.#serve(message, response));
    this.server.maxConnections = CONNECTIONS_MAX;
    this.server.on('connect', (message, socket: Socket, head) => {
      const end = (): void => void socket.destroy();
      socket.on('error', end).setTimeout(STALLED_MS, end).unshift(head);
      this.#connect(message, socket).then(
        (to) => this.#enter(socket, to).catch(end),
        (error: unknown) => refuse(socket, errorResponse(error)),
      );
    });
  }

  #serve(message: IncomingMessage, response: ServerResponse): void {
    // The time for the response is limited in the cluster.
    message.socket.setTimeout(0);
    void this.#fetch(message)
      .catch(errorResponse)
      .then((answer) => sendSimulated(response, answer));
  }

  #resolve(authority: string, usualPort: number): Destination {
    const [, host, port = usualPort] = AUTHORITY.exec(authority) ?? [];
    if (!host || !(Number(port) > 0 && Number(port) < 65_536))
      throw badRequest('the target must be a host and a port');
    return this.#client.resolve(host.toLowerCase(), Number(port));
  }

  #targetOf({ socket, url = '' }: IncomingMessage): { to: Destination; path: string } {
    const tunnel = this.#tunnels.get(socket);
    const [, authority, rest = url] = /^http:\/\/([^/?#]*)(.*)$/i.exec(url) ?? [];
    const path = /^[/*]/.test(rest) ? rest : `/${rest}`;
    if (tunnel) return { to: tunnel, path };
    if (authority !== undefined) return { to: this.#resolve(authority, 80), path };
    throw badRequest(/^\w+:/.test(url) ? 'only http:// is passed on; use CONNECT' : NO_ORIGIN);
  }

  #readBody(message: IncomingMessage): Promise<Buffer> {
    return new Promise((resolve, reject) =>
      this.#bodies.read(message, STALLED_MS, (result) => {
        if (Buffer.isBuffer(result)) resolve(result);
        else reject(badRequest((result.body as { message: string }).message, result.code));
      }),
    );
  }

  async #fetch(message: IncomingMessage): Promise<HttpResponse> {
    const { to, path } = this.#targetOf(message);
    if (!/^(?:h2c)?$/.test(message.headers.upgrade ?? ''))
      throw badRequest('not modelled: upgrades of a connection, such as WebSocket', 501);
    const bytes = await this.#readBody(message);
    const passed = Object.entries(withoutHopByHop(canonicalHeaders(message)));
    const headers = Object.fromEntries(passed.filter(([name]) => !ANSWERED.test(name)));
    if (bytes.length > 0) headers['Content-Length'] = String(bytes.length);
    const { method = 'GET' } = message;
    const line = { method, path, headers, body: fromBytes(bytes) };
    if (this.#tunnels.has(message.socket)) return this.#client.fetch(to, line);
    const response = await this.#client.fetch(to, withVia(line, message.httpVersion));
    return withVia({ ...response, headers: withoutHopByHop(response.headers ?? {}) }, '1.1');
  }

  /** Accepts a tunnel when its destination accepts a connection. */
  async #connect({ url = '' }: IncomingMessage, socket: Socket): Promise<Destination> {
    if (this.#tunnels.has(socket)) throw badRequest('not modelled: CONNECT in a tunnel', 501);
    const to = this.#resolve(url, 0);
    await this.#client.dial(to);
    socket.write('HTTP/1.1 200 Connection established\r\n\r\n');
    return to;
  }

  /** Serves the inside of a tunnel. For TLS, the simulated server chooses the certificate. */
  async #enter(socket: Socket, plain: Destination): Promise<void> {
    const first = await peek(socket);
    if (!isTls(first)) return this.#accept(socket, plain);
    const to = { ...plain, host: serverNameIn(first) ?? plain.ip, tls: true };
    const { failure, served, chain } = await this.#client.greet(to);
    if (failure === 'plain') return void socket.resume().end(`${NO_HANDSHAKE.body}\r\n\r\n`);
    if (!served) return void socket.resume().end(ALERT);
    const secureContext = await this.#keys.contextOf(served, chain[0]!);
    const options = { isServer: true, secureContext, ALPNProtocols: ['http/1.1'] };
    if (!socket.destroyed) this.#accept(new TLSSocket(socket.setTimeout(0), options), to);
  }

  #accept(inside: Socket, to: Destination): void {
    this.#tunnels.set(inside, to);
    this.server.emit('connection', inside.setTimeout(STALLED_MS));
    inside.resume();
  }
}
