import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { Writable } from 'node:stream';
import type { WebSocket } from 'ws';
import { createWebSocketStream } from 'ws';
import { flag, params } from '../../../../engine/apiserver/query.ts';
import type { ApiRequest, ApiResponse } from '../../../../engine/api/Request.ts';
import { requestInfo } from '../../../../engine/apiserver/requestInfo.ts';
import { badRequest, notModelled } from '../../../../engine/apiserver/status.ts';
import type { Upgrade } from '../../pageSocket.ts';
import { acceptWebSocket } from '../../pageSocket.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { withStatus } from '../http/respond.ts';
import type { ResponseStream } from '../http/ResponseStream.ts';
import { isWatch, serveWatch } from '../http/serveWatch.ts';
import { streamLog } from '../http/streamLog.ts';
import { forwardPort } from './forwardPort.ts';
import { ProcessSession } from './ProcessSession.ts';
import type { OnStream } from './SpdyConnection.ts';
import { SpdyConnection } from './SpdyConnection.ts';
import { webSocketChannels } from './webSocketChannels.ts';

const V4 = 'v4.channel.k8s.io';
const V4_BASE64 = 'v4.base64.channel.k8s.io';
const V5 = 'v5.channel.k8s.io';
const TUNNEL = 'SPDY/3.1+portforward.k8s.io';
/** The protocols before v4, which report a failure as text. A client may name none. */
const FIRST = ['channel.k8s.io', 'base64.channel.k8s.io', ''];
const PROCESS = { websocket: [V5, V4, V4_BASE64, ...FIRST], spdy: [V4] };

/** The protocols of each subresource. The first is preferred; among the others the client's order counts. */
const PROTOCOLS = new Map([
  ['exec', PROCESS],
  ['attach', PROCESS],
  ['portforward', { websocket: [TUNNEL, V4, V4_BASE64, ''], spdy: ['portforward.k8s.io'] }],
]);

/** In the order of their channels. */
const STREAMS = ['stdin', 'stdout', 'stderr', 'error', 'resize'];

const isWebSocket = ({ message }: Upgrade): boolean =>
  message.headers.upgrade?.toLowerCase() === 'websocket';

function offeredProtocols(upgrade: Upgrade): readonly string[] {
  const header = isWebSocket(upgrade) ? 'sec-websocket-protocol' : 'x-stream-protocol-version';
  return String(upgrade.message.headers[header] ?? '').split(/\s*,\s*/);
}

/** Answers an upgrade request with an error and closes its connection. */
export function refuseUpgrade(socket: Duplex, refusal: ApiResponse): void {
  const { code, body } = withStatus(refusal);
  const text = JSON.stringify(body) ?? '';
  const headers = `Connection: close\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(text)}`;
  socket.end(`HTTP/1.1 ${code} ${STATUS_CODES[code]}\r\n${headers}\r\n\r\n${text}`, () =>
    socket.destroy(),
  );
}

/** Returns a stream that sends each write as a message: JSON as text, a log as bytes or base64. */
function messageStream(upgrade: Upgrade): ResponseStream {
  const protocol =
    offeredProtocols(upgrade).find((p) => /^(base64\.)?binary\.k8s\.io$/.test(p)) ?? '';
  let socket: WebSocket | undefined;
  let isJson = false;
  const body = new Writable({
    write(chunk: Buffer, _, done) {
      if (!isJson && protocol.startsWith('base64'))
        socket?.send(chunk.toString('base64'), () => done());
      else socket?.send(chunk, { binary: !isJson }, () => done());
    },
  });
  body.on('close', () => (body.writableFinished ? socket?.close(1000) : upgrade.socket.destroy()));
  upgrade.socket.on('close', () => body.destroy());
  return {
    body,
    accept(type) {
      isJson = type === 'application/json';
      acceptWebSocket(upgrade, protocol, (ws) => (socket = ws));
    },
    refuse: (refusal) => refuseUpgrade(upgrade.socket, refusal),
  };
}

function acceptSpdy(upgrade: Upgrade, protocol: string, onStream: OnStream): void {
  if (protocol === TUNNEL) {
    return acceptWebSocket(upgrade, protocol, (ws) =>
      new SpdyConnection(createWebSocketStream(ws), onStream).start(),
    );
  }
  const { socket, head } = upgrade;
  socket.write(
    `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
  );
  socket.unshift(head);
  new SpdyConnection(socket, onStream).start();
}

function connectProcess(
  session: ProcessSession,
  request: ApiRequest,
  upgrade: Upgrade,
  protocol: string,
): void {
  if (upgrade.socket.destroyed) return session.close();
  upgrade.socket.on('close', () => session.close());
  const tty = flag(request, 'tty');
  const wanted = STREAMS.filter(
    (name) =>
      name === 'error' ||
      (name === 'resize' ? tty : flag(request, name) && !(tty && name === 'stderr')),
  );
  const streams = new Map<string, Duplex>();
  const add = (name: string, stream: Duplex, hangUp: () => void): void => {
    if (name !== 'stdin') stream.resume();
    if (!wanted.includes(name) || streams.has(name)) return;
    if (streams.set(name, stream).size === wanted.length)
      session.connect(streams, hangUp, FIRST.includes(protocol));
  };
  if (!isWebSocket(upgrade)) {
    return acceptSpdy(upgrade, protocol, (stream, headers) =>
      add(headers.get('streamtype') ?? '', stream, () => upgrade.socket.end()),
    );
  }
  acceptWebSocket(upgrade, protocol, (ws) => {
    const channels = webSocketChannels(ws, STREAMS.length, protocol);
    // Signal readiness with an empty message on the first output channel.
    channels[STREAMS.findIndex((name, i) => i > 0 && wanted.includes(name))]!.write('');
    channels.forEach((stream, i) => add(STREAMS[i]!, stream, () => ws.close(1000)));
  });
}

function connectPorts(
  live: LiveCluster,
  request: ApiRequest,
  upgrade: Upgrade,
  protocol: string,
): void {
  if (isWebSocket(upgrade) && protocol !== TUNNEL) {
    const ports = params(request, 'ports')
      .flatMap((list) => list.split(','))
      .slice(0, 127);
    return acceptWebSocket(upgrade, protocol, (ws) => {
      const channels = webSocketChannels(ws, 2 * ports.length, protocol);
      // Each channel begins with its port.
      channels.forEach((channel, i) =>
        channel.write(Buffer.from(Uint16Array.of(Number(ports[i >> 1])).buffer)),
      );
      for (const channel of channels)
        channel.on('finish', () => channels.every((c) => c.writableFinished) && ws.close(1000));
      ports.forEach((port, i) =>
        forwardPort(live, request, { port, data: channels[2 * i]!, error: channels[2 * i + 1]! }),
      );
    });
  }
  const errors = new Map<string | undefined, Duplex>();
  acceptSpdy(upgrade, protocol, (stream, headers) => {
    const id = headers.get('requestid');
    const error = errors.get(id);
    if (headers.get('streamtype') === 'error')
      errors.set(
        id,
        stream.on('close', () => errors.delete(id)),
      );
    else if (error)
      forwardPort(live, request, { port: headers.get('port') ?? '', data: stream, error });
  });
}

/** Serves `exec`, `attach` and `port-forward` over WebSocket or SPDY, and watches and logs over WebSocket. */
export async function serveUpgrade(
  live: LiveCluster,
  given: ApiRequest,
  upgrade: Upgrade,
): Promise<void> {
  const { socket } = upgrade;
  const { subresource } = requestInfo(given.path);
  if (isWebSocket(upgrade) && given.method === 'GET') {
    if (subresource === 'log') return streamLog(live, given, messageStream(upgrade));
    if (isWatch(given)) return serveWatch(live, given, messageStream(upgrade));
  }
  const served = PROTOCOLS.get(subresource)?.[isWebSocket(upgrade) ? 'websocket' : 'spdy'];
  if (!served)
    return refuseUpgrade(
      socket,
      notModelled('an upgrade other than exec, attach, portforward, log and watch'),
    );
  const offered = offeredProtocols(upgrade);
  const protocol = offered.includes(served[0]!)
    ? served[0]
    : offered.find((p) => served.includes(p));
  if (protocol === undefined)
    return refuseUpgrade(
      socket,
      badRequest(
        `unable to negotiate protocol: the server supports ${served.filter(Boolean).join(', ')}`,
      ),
    );
  // POST also for a WebSocket's GET: both need the right to `create`.
  const request = { ...given, method: 'POST', headers: { ...given.headers, upgrade: protocol } };
  const opened = await live.request(
    subresource === 'portforward' ? request : { ...request, body: {} },
  );
  if (opened.code !== 101) refuseUpgrade(socket, opened);
  else if (subresource === 'portforward') connectPorts(live, request, upgrade, protocol);
  else connectProcess(new ProcessSession(live, request, opened), request, upgrade, protocol);
}
