import { once } from 'node:events';
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { get, request } from 'node:http';
import type { Socket } from 'node:net';
import { connect, isIP } from 'node:net';
import { unescape } from 'node:querystring';
import type { ConnectionOptions } from 'node:tls';
import { connect as connectSecurely } from 'node:tls';
import { SocksClient } from 'socks';
import { endpointOf } from './endpointOf.ts';

/** The options of one GET request. */
export interface GetOptions {
  readonly headers: OutgoingHttpHeaders;
  /** An HTTP, HTTPS or SOCKS proxy. The proxy resolves the server's name. */
  readonly proxy: URL | undefined;
  /** Applies to the server only, never to the proxy. `servername` may also be an IP address. */
  readonly tls?: ConnectionOptions;
  /** The request fails when connecting takes this long, or when nothing arrives for this long. */
  readonly idleMs: number;
  readonly signal: AbortSignal;
}

/** A failure on the way through a proxy. Its message never contains the proxy's password. */
export class ProxyError extends Error {
  constructor(proxy: URL, cause: NodeJS.ErrnoException) {
    super(`proxy ${proxy.protocol}//${proxy.host}: ${cause.message || cause.code}`, { cause });
  }
}

const isSocks = (proxy: URL): boolean => proxy.protocol.startsWith('socks');

function basicAuthorization(header: string, { username, password }: URL): OutgoingHttpHeaders {
  if (username + password === '') return {};
  return {
    [header]: `Basic ${Buffer.from(unescape(`${username}:${password}`)).toString('base64')}`,
  };
}

/** Asks a proxy to connect the socket to a server. */
async function openTunnel(socket: Socket, proxy: URL, url: URL): Promise<void> {
  const destination = endpointOf(url);
  if (isSocks(proxy)) {
    const type = proxy.protocol.startsWith('socks4') ? 4 : 5;
    const login = { userId: unescape(proxy.username), password: unescape(proxy.password) };
    await SocksClient.createConnection({
      command: 'connect',
      proxy: { ...endpointOf(proxy), ...login, type },
      destination,
      existing_socket: socket,
    });
    return;
  }
  const path = `${url.hostname}:${destination.port}`;
  const headers = { Host: path, ...basicAuthorization('Proxy-Authorization', proxy) };
  const tunnel = request({ method: 'CONNECT', path, headers, createConnection: () => socket });
  tunnel.removeHeader('Connection');
  const [{ statusCode, statusMessage }] = (await once(tunnel.end(), 'connect')) as [
    IncomingMessage,
  ];
  if (statusCode !== 200) throw new Error(`${statusCode} ${statusMessage}`);
}

function startTls(socket: Socket, url: URL, options: ConnectionOptions = {}): Socket {
  const host = options.servername || endpointOf(url).host;
  // The certificate is checked for `host`. TLS does not allow an IP address as the server name.
  return connectSecurely({ ...options, socket, host, servername: isIP(host) ? undefined : host });
}

/** Returns a socket that is ready for a request. Like Go, it opens no tunnel for plain HTTP. */
async function openSocket(url: URL, { proxy, tls, idleMs, signal }: GetOptions): Promise<Socket> {
  signal.throwIfAborted();
  let socket = connect(endpointOf(proxy ?? url));
  const abort = (): void => void socket.destroy(new Error('the request was aborted'));
  const timer = setTimeout(() => socket.destroy(silence(idleMs)), idleMs);
  signal.addEventListener('abort', abort);
  try {
    try {
      await once(socket, 'connect');
      if (proxy?.protocol === 'https:')
        await once((socket = startTls(socket, proxy)), 'secureConnect');
      if (proxy && (isSocks(proxy) || url.protocol === 'https:'))
        await openTunnel(socket, proxy, url);
    } catch (error) {
      throw proxy ? new ProxyError(proxy, error as Error) : error;
    }
    if (url.protocol === 'https:')
      await once((socket = startTls(socket, url, tls)), 'secureConnect');
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
  }
}

function silence(idleMs: number): Error {
  return new Error(`no answer within ${idleMs / 1000} s`);
}

/** Sends one GET request on a new connection, and returns the response once its headers have arrived. */
export async function sendGet(url: URL, options: GetOptions): Promise<IncomingMessage> {
  const { proxy, idleMs, signal } = options;
  const isForwarded = proxy !== undefined && !isSocks(proxy) && url.protocol === 'http:';
  const path = (isForwarded ? url.origin : '') + url.pathname + url.search;
  const headers = {
    Host: url.host,
    ...basicAuthorization('Authorization', url),
    ...options.headers,
    ...(isForwarded && basicAuthorization('Proxy-Authorization', proxy)),
  };
  const socket = await openSocket(url, options);
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = get({ path, headers, signal, createConnection: () => socket }, resolve);
    sent.on('error', reject).setTimeout(idleMs, () => sent.destroy(silence(idleMs)));
  }).catch((error: unknown) => {
    socket.destroy();
    throw error;
  });
  if (!isForwarded || response.statusCode !== 407) return response;
  response.destroy();
  throw new ProxyError(proxy, new Error(`407 ${response.statusMessage}`));
}
