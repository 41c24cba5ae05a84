import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { queryText } from '../api/queryText.ts';
import type { ApiRequest, WatchEvent } from '../api/Request.ts';
import { SECOND } from '../sim/time.ts';
import { param } from './query.ts';

/**
 * A watch that came over the simulated network, which carries one response for each request. The
 * first request is answered at once, and each later one at the next event or bookmark. The answer
 * names the path at which the client asks again.
 */
export interface HeldWatch {
  /** As the client has sent it. */
  readonly request: ApiRequest;
  /** The moment at which its `timeoutSeconds` are over; 0 without them. */
  readonly endsAt: number;
  readonly events: readonly WatchEvent[];
  /** The newest of the writes behind its events that a command has caused. */
  readonly write?: { readonly cause: number; readonly root: number };
}

/** The parameter of a continued watch, which holds `endsAt`. */
const CONTINUED = 'continuedUntil';

/** Returns the watch that a request may open. The server's response tells whether it does. */
export function heldWatch(request: ApiRequest, now: number): HeldWatch | undefined {
  if (request.query?.['watch'] === undefined && !/\/v\d\w*\/watch\//.test(request.path))
    return undefined;
  const seconds = Number(param(request, 'timeoutSeconds'));
  const endsAt = Number(param(request, CONTINUED)) || (seconds > 0 ? now + seconds * SECOND : 0);
  return { request, endsAt, events: [] };
}

export function isContinued({ request }: HeldWatch): boolean {
  return param(request, CONTINUED) !== '';
}

/** Returns the request that opens it. The bookmark at its end has the version to continue from. */
export function openingRequest(held: HeldWatch, now: number): ApiRequest {
  const { request, endsAt } = held;
  const left = String(Math.max(1, Math.ceil((endsAt - now) / SECOND)));
  const timeout = isContinued(held) && endsAt > 0 && { timeoutSeconds: left };
  return { ...request, query: { ...request.query, ...timeout, allowWatchBookmarks: 'true' } };
}

/** Returns the response for a watch that the server has closed; `isOrderly` unless it has lost its cache. */
export function watchResponse(held: HeldWatch, isOrderly: boolean, now: number) {
  const { request, endsAt, events } = held;
  const last = events.at(-1);
  const mark = last?.type === 'BOOKMARK' ? (last.object as KubeObject) : undefined;
  const wantsBookmarks = /^(?:true|1)$/i.test(param(request, 'allowWatchBookmarks'));
  const body = (mark ? events.slice(0, -1) : events)
    .filter(({ type }) => wantsBookmarks || type !== 'BOOKMARK')
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');
  const response = {
    status: 200,
    server: '',
    headers: { 'Content-Type': 'application/json' },
    body,
  };
  // A server that is behind the client's version sends nothing at all.
  if (!isOrderly || (last && !mark) || (endsAt > 0 && now >= endsAt)) return response;
  const { sendInitialEvents: _initial, resourceVersionMatch: _match, ...kept } = request.query!;
  const resourceVersion = mark?.metadata!.resourceVersion ?? param(request, 'resourceVersion');
  const query = { ...kept, resourceVersion, [CONTINUED]: String(endsAt) };
  return { ...response, continuesAt: request.path + queryText(query) };
}
