import type { ServerResponse } from 'node:http';
import type { ApiRequest, WatchEvent } from '../../../engine/apiserver/Request.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { goJson } from './encodeJson.ts';
import { respond, STALLED_MS } from './respond.ts';

/** The last event and its line: all watchers of a change get the same one in a row. */
let last: (WatchEvent & { readonly line: Buffer }) | undefined;

function lineOf({ type, object }: WatchEvent): Buffer {
  if (last?.type !== type || last.object !== object)
    last = { type, object, line: Buffer.from(`${goJson({ type, object })}\n`) };
  return last.line;
}

/**
 * Streams a watch. Events for a slow client wait unencoded, so they share the engine's memory. A
 * client that does not catch up in time is disconnected and can resume.
 */
export function serveWatch(live: LiveCluster, request: ApiRequest, response: ServerResponse): void {
  const waiting: WatchEvent[] = [];
  let closed = false;
  let deadline: NodeJS.Timeout | undefined;
  const flush = (): void => {
    // The first events arrive before the API server's response.
    if (!response.headersSent || response.destroyed) return;
    let sent = 0;
    while (sent < waiting.length && !response.writableNeedDrain)
      response.write(lineOf(waiting[sent++]!));
    waiting.splice(0, sent);
    if (waiting.length > 0) deadline ??= setTimeout(() => response.destroy(), STALLED_MS);
    else {
      clearTimeout(deadline);
      deadline = undefined;
      if (closed) response.end();
    }
  };
  const cancel = live.open(request, (step) => {
    if ('response' in step && !step.response.watch) return respond(response, step.response);
    if ('reply' in step) waiting.push(step.reply.event);
    else {
      closed = 'reason' in step;
      if (!response.headersSent) {
        response
          .writeHead(200, {
            'Cache-Control': 'no-cache, private',
            'Content-Type': 'application/json',
          })
          .flushHeaders();
      }
    }
    flush();
  });
  response.on('drain', flush).on('close', () => {
    clearTimeout(deadline);
    cancel();
  });
}
