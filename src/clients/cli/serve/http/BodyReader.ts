import type { IncomingMessage } from 'node:http';
import { BODY_BYTES_MAX } from '../../../../engine/apiserver/body/readBody.ts';
import type { ApiResponse } from '../../../../engine/api/Request.ts';
import { failure } from '../../../../engine/apiserver/status.ts';
import { readBuffered } from './readBuffered.ts';

/** Bytes of all incomplete bodies together. Beyond them the oldest request is refused. */
const PENDING_BYTES_MAX = 64 << 20;

/** What a chunk costs beside its bytes. */
const CHUNK_BYTES = 128;

const TOO_LARGE = failure(
  413,
  'RequestEntityTooLarge',
  `Request entity too large: limit is ${BODY_BYTES_MAX}`,
);
const TOO_MANY = {
  ...failure(429, 'TooManyRequests', 'Too many requests, please try again later.'),
  headers: { 'Retry-After': '1' },
};

/** The response to a request that is not complete or not answered in time. */
export const TIMED_OUT = failure(
  504,
  'Timeout',
  'Timeout: request did not complete within the allotted timeout',
  {},
);

type Done = (result: Buffer | ApiResponse) => void;

/** Reads the bodies of requests in bounded memory and time. */
export class BodyReader {
  /** Ends the reading of each incomplete body, the oldest first. */
  readonly #pending = new Set<Done>();
  #bytes = 0;

  /** Calls `done` once, with the body or the refusal. The rest of a refused body is discarded. */
  read(request: IncomingMessage, timeoutMs: number, done: Done): void {
    if (Number(request.headers['content-length']) > BODY_BYTES_MAX) return done(TOO_LARGE);
    // Node buffers some kilobytes, so a small body is usually complete already.
    if (request.complete) return done(readBuffered(request));
    const chunks: Buffer[] = [];
    let length = 0;
    const finish: Done = (result) => {
      if (!this.#pending.delete(finish)) return;
      clearTimeout(timer);
      this.#bytes -= length + chunks.splice(0).length * CHUNK_BYTES;
      done(result);
    };
    const timer = setTimeout(finish, timeoutMs, TIMED_OUT).unref();
    this.#pending.add(finish);
    request.on('data', (chunk: Buffer) => {
      if (!this.#pending.has(finish)) return;
      chunks.push(chunk);
      length += chunk.length;
      this.#bytes += chunk.length + CHUNK_BYTES;
      if (length > BODY_BYTES_MAX) finish(TOO_LARGE);
      while (this.#bytes > PENDING_BYTES_MAX) this.#pending.values().next().value!(TOO_MANY);
    });
    request.on('end', () => finish(chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)));
    request.on('close', () => finish(TIMED_OUT));
  }
}
