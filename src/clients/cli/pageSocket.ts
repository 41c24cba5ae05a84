import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { WebSocketServer } from 'ws';

/** The arguments of Node's event `upgrade`. */
export interface Upgrade {
  readonly message: IncomingMessage;
  readonly socket: Duplex;
  readonly head: Buffer;
}

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Compares two secrets in constant time. */
function sameSecret(a: string, b: string): boolean {
  return timingSafeEqual(digest(a), digest(b));
}

/** Returns whether a request names loopback as its host. A name that was rebound to it does not. */
export function hasLoopbackHost(request: IncomingMessage): boolean {
  return /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/i.test(request.headers.host ?? '');
}

/** Completes the handshake of a WebSocket. `protocol` is '' for none. */
export function acceptWebSocket(
  { message, socket, head }: Upgrade,
  protocol: string,
  then: (ws: WebSocket) => void,
): void {
  // The name of kubectl's tunnel is not a valid token, so ws must not parse the header.
  delete message.headers['sec-websocket-protocol'];
  const server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: 16 << 20,
  });
  if (protocol !== '')
    server.on('headers', (headers) => headers.push(`Sec-WebSocket-Protocol: ${protocol}`));
  server.handleUpgrade(message, socket, head, (ws) => then(ws.on('error', () => ws.terminate())));
}

/** Accepts the socket of a page that has this server's origin and token. `command` has printed that. */
export function acceptPage(
  upgrade: Upgrade,
  token: string,
  command: string,
  then: (ws: WebSocket) => void,
): void {
  const { message, socket } = upgrade;
  socket.on('error', () => socket.destroy());
  const isOwn =
    hasLoopbackHost(message) && message.headers.origin === `http://${message.headers.host}`;
  if (isOwn && sameSecret(message.url ?? '', `/live/${token}`))
    return acceptWebSocket(upgrade, '', then);
  const text = `open the address that "kubarium ${command}" printed`;
  const headers = `Connection: close\r\nContent-Type: text/plain\r\nContent-Length: ${text.length}`;
  socket.end(`HTTP/1.1 403 Forbidden\r\n${headers}\r\n\r\n${text}`, () => socket.destroy());
}
