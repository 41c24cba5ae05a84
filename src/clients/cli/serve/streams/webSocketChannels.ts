import { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

/** A message on this channel ends the client's side of the channel that it names. */
const CLOSE = 255;

/** The character `0`. */
const ZERO = 48;

const UNREAD_BYTES_MAX = 16 << 20;

/**
 * Returns the streams of the `channel.k8s.io` protocols. The first byte of a message is its channel;
 * in those with base64 it is a digit, and the message is text.
 */
export function webSocketChannels(
  socket: WebSocket,
  count: number,
  protocol: string,
): readonly Duplex[] {
  const isText = protocol.includes('base64.');
  const encode = (channel: number, chunk: Buffer): Buffer | string =>
    isText
      ? String.fromCharCode(ZERO + channel) + chunk.toString('base64')
      : Buffer.concat([Buffer.of(channel), chunk]);
  const decode = (message: Buffer): Buffer =>
    isText
      ? Buffer.concat([
          Buffer.of(message[0]! - ZERO),
          Buffer.from(message.toString('latin1', 1), 'base64'),
        ])
      : message;
  const channels = Array.from({ length: count }, (_, i) =>
    new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, __, done) => socket.send(encode(i, chunk), () => done()),
    }).on('error', () => socket.terminate()),
  );
  socket.on('message', (message: Buffer) => {
    if (message.length === 0) return;
    const data = decode(message);
    const channel = channels[data[data[0] === CLOSE ? 1 : 0]!];
    channel?.push(data[0] === CLOSE ? null : data.subarray(1));
    if (channel && channel.readableLength > UNREAD_BYTES_MAX) socket.terminate();
  });
  socket.on('close', () => channels.forEach((channel) => channel.destroy()));
  return channels;
}
