import { flag } from '../../../../engine/apiserver/query.ts';
import { requestInfo } from '../../../../engine/apiserver/requestInfo.ts';
import type { ApiRequest, WatchEvent } from '../../../../engine/api/Request.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { goJson } from './encodeJson.ts';
import { STALLED_MS } from './respond.ts';
import type { ResponseStream } from './ResponseStream.ts';

/** The last event and its line: all watchers of a change get the same one in a row. */
let last: (WatchEvent & { readonly line: Buffer }) | undefined;

function lineOf({ type, object }: WatchEvent): Buffer {
  if (last?.type !== type || last.object !== object)
    last = { type, object, line: Buffer.from(`${goJson({ type, object })}\n`) };
  return last.line;
}

/** Whether a GET request opens a watch. */
export function isWatch(request: ApiRequest): boolean {
  const info = requestInfo(request.path);
  return info.watch || (info.isResource && flag(request, 'watch') === true);
}

/**
 * Streams a watch. Events for a slow client wait unencoded, so they share the engine's memory. A
 * client that does not catch up in time is disconnected and can resume.
 */
export function serveWatch(live: LiveCluster, request: ApiRequest, stream: ResponseStream): void {
  const { body } = stream;
  const waiting: WatchEvent[] = [];
  let accepted = false;
  let closed = false;
  let deadline: NodeJS.Timeout | undefined;
  const flush = (): void => {
    // The first events arrive before the API server's response.
    if (!accepted || body.destroyed) return;
    let sent = 0;
    while (sent < waiting.length && !body.writableNeedDrain) body.write(lineOf(waiting[sent++]!));
    waiting.splice(0, sent);
    if (waiting.length > 0) deadline ??= setTimeout(() => body.destroy(), STALLED_MS);
    else {
      clearTimeout(deadline);
      deadline = undefined;
      if (closed) body.end();
    }
  };
  const cancel = live.open(request, (step) => {
    if ('response' in step && !step.response.watch) return stream.refuse(step.response);
    if ('reply' in step) waiting.push(step.reply.event);
    else {
      closed = 'reason' in step;
      if (!accepted) stream.accept('application/json');
      accepted = true;
    }
    flush();
  });
  body.on('drain', flush).on('close', () => {
    clearTimeout(deadline);
    cancel();
  });
}
