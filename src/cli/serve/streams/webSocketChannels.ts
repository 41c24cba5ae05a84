import { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

/** A message on this channel ends the client's side of the channel that it names. */
const CLOSE = 255;

const UNREAD_BYTES_MAX = 16 << 20;

/** Returns the streams of the protocols `v4.channel.k8s.io` and `v5`: the first byte of a message is its channel. */
export function webSocketChannels(socket: WebSocket, count: number): readonly Duplex[] {
  const channels = Array.from({ length: count }, (_, i) =>
    new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, __, done) =>
        socket.send(Buffer.concat([Buffer.of(i), chunk]), () => done()),
    }).on('error', () => socket.terminate()),
  );
  socket.on('message', (data: Buffer) => {
    const channel = channels[data[data[0] === CLOSE ? 1 : 0]!];
    channel?.push(data[0] === CLOSE ? null : data.subarray(1));
    if (channel && channel.readableLength > UNREAD_BYTES_MAX) socket.terminate();
  });
  socket.on('close', () => channels.forEach((channel) => channel.destroy()));
  return channels;
}
