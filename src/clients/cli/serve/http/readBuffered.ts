import type { Readable } from 'node:stream';

/** Returns all that a stream has buffered. From Node.js 26 on, `read` returns only one chunk. */
export function readBuffered(stream: Readable): Buffer {
  const chunks: Buffer[] = [];
  for (let chunk: unknown; (chunk = stream.read()) !== null;) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}
