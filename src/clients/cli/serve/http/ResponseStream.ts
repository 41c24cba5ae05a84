import type { ServerResponse } from 'node:http';
import type { Writable } from 'node:stream';
import type { ApiResponse } from '../../../../engine/api/Request.ts';
import { respond } from './respond.ts';

/** The destination of a watch or a log: an HTTP response or a WebSocket. */
export interface ResponseStream {
  /** Is written to only after `accept`. Is destroyed when the client disconnects. */
  readonly body: Writable;
  accept(contentType: string): void;
  refuse(response: ApiResponse): void;
}

/** Returns a stream that writes a chunked HTTP response. */
export function chunkedStream(response: ServerResponse): ResponseStream {
  return {
    body: response,
    accept: (type) =>
      response
        .writeHead(200, { 'Cache-Control': 'no-cache, private', 'Content-Type': type })
        .flushHeaders(),
    refuse: (refusal) => respond(response, refusal),
  };
}
