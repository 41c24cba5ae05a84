import { goQuote } from '../go/goQuote.ts';
import type { ApiResponse } from '../api/Request.ts';
import type { Actor } from '../sim/Actor.ts';
import { klog } from '../startup/klog.ts';
import type { OwnContainer } from '../startup/OwnContainer.ts';
import { Informer } from './Informer.ts';
import { listedCollection } from './listedCollection.ts';

function hasAllLists({ parts }: Actor, justListed: string): boolean {
  return [...parts.values()].every(
    (part) =>
      !(part instanceof Informer) ||
      !part.state.running ||
      part.synced ||
      part.options.path === justListed,
  );
}

/** Returns the log line for a refused request other than a list; undefined for any other response. */
export function refusalLine(
  actor: Actor,
  step: string,
  { code, body }: ApiResponse,
): string | undefined {
  if (code !== 403 || listedCollection(actor, step)) return undefined;
  const error = `err=${goQuote((body as { readonly message: string }).message)} logger="UnhandledError"`;
  return step.endsWith('.stream')
    ? klog('E', actor.now, 'reflector.go:227', `"Failed to watch" ${error}`)
    : klog('E', actor.now, 'runtime.go:221', `"Unhandled Error" ${error}`);
}

/** Returns client-go's log line for a list of a Go type that has failed. */
export function failedListLine({ now }: Actor, type: string, reason: string): string {
  const error = goQuote(`failed to list ${type}: ${reason}`);
  return klog(
    'E',
    now,
    'reflector.go:227',
    `"Failed to watch" err=${error} logger="UnhandledError" type="${type}"`,
  );
}

/** Logs a request of an add-on that the API server refuses. A refused list is a failure until all lists succeed. */
export function reportRefusal(
  actor: Actor,
  container: OwnContainer,
  step: string,
  response: ApiResponse,
): void {
  const line = refusalLine(actor, step, response);
  if (line) container.log(line);
  const list = listedCollection(actor, step);
  if (list && response.code === 403) {
    const { message } = response.body as { readonly message: string };
    container.cripple({ kind: 'rights', log: failedListLine(actor, list.type, message) });
  } else if (list && response.code === 200 && hasAllLists(actor, list.path)) container.recover();
}
