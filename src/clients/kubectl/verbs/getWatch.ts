import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Targets } from '../../../engine/kubectl/targets.ts';
import {
  eventPrinter,
  firstEvents,
  firstRead,
  skipsFirstEvent,
  watchedTarget,
  watchRequest,
} from '../../../engine/kubectl/verbs/watching.ts';
import type { Invocation } from '../cli/Command.ts';
import { listPages } from '../resources/listPages.ts';

/** `kubectl get -w`: prints the existing objects, then every change until cancelled. */
export async function getWatch(c: Invocation, t: Targets): Promise<void> {
  const target = watchedTarget(t);
  const format = eventPrinter(c, target);
  const request = firstRead(c, target);
  const pages = target.name === '' ? listPages(c, target.kind, request) : [c.client.ask(request)];
  let listed: string | undefined;
  for await (const page of pages as AsyncIterable<KubeObject>) {
    listed = page.metadata?.resourceVersion;
    if (c.flags.bool('watch-only')) break;
    for (const event of firstEvents(c, target, page)) c.env.out(format(event));
  }
  let skips = skipsFirstEvent(c, target);
  await c.client.watch(watchRequest(c, target, listed), (event) => {
    if (!skips) c.env.out(format(event));
    skips = false;
    return undefined;
  });
}
