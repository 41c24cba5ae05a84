import { TABLE_TABS, TabWriter } from '../../../go/tabWriter.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import { queryText } from '../../../api/queryText.ts';
import type { KubeWatchEvent } from '../../../kubectl/KubeRequest.ts';
import type { Target } from '../../../kubectl/targets.ts';
import {
  eventPrinter,
  firstEvents,
  firstRead,
  skipsFirstEvent,
  watchedTarget,
  watchRequest,
} from '../../../kubectl/verbs/watching.ts';
import type { Finding } from '../../../network/client/NetTask.ts';
import type { NetAccess } from '../../../network/client/tools/NetAccess.ts';
import { beforeNextPart, forPart } from '../../../network/client/tools/watchParts.ts';
import type { ToolContext, Wait } from '../../../shell/Tool.ts';
import type { InClusterCall } from './InClusterCall.ts';
import type { KubectlState, Watching } from './KubectlState.ts';

function printEvents(
  call: InClusterCall,
  target: Target,
  watching: Watching,
  events: readonly KubeWatchEvent[],
): Watching {
  const tabs = new TabWriter(TABLE_TABS, watching.widths);
  const format = eventPrinter(call, target, tabs);
  let { first, skipsEvent } = watching;
  if (first) format(first);
  for (const event of events) {
    const text = skipsEvent ? '' : format(event);
    skipsEvent = false;
    if (text !== '') first ??= event;
    call.env.out(text);
  }
  return { ...watching, first, skipsEvent, widths: tabs.remembered };
}

/** Prints what exists, and leaves the watch of `kubectl get --watch` to `continueWatch`. */
export function beginWatch(call: InClusterCall, target: Target): void {
  const page = call.ask(firstRead(call, target)) as KubeObject;
  const { path, query } = watchRequest(call, target, page.metadata?.resourceVersion);
  const skipsEvent = skipsFirstEvent(call, target);
  const watching = { path: path + queryText(query), isOpen: false, skipsEvent, widths: [] };
  call.watching = printEvents(call, target, watching, firstEvents(call, target, page));
}

/** Asks for the next part of a watch, or prints it. As in kubectl, the end of the stream is no error. */
export function continueWatch(
  c: ToolContext<KubectlState>,
  net: NetAccess,
  call: InClusterCall,
): number | Wait {
  const watching = c.state!.watching!;
  const target = watchedTarget(call.targets(call.args, { typeMeansAll: true }));
  const finding = c.result as Finding | undefined;
  if (!finding) {
    net.send(c.pid, call.request({ ...firstRead(call, target), path: watching.path, query: {} }));
    return forPart(c);
  }
  const { response } = finding;
  if (watching.isOpen && response?.status !== 200) return 0;
  const lines = call.textOf(finding).split('\n').slice(0, -1);
  const events = lines.map((line) => JSON.parse(line) as KubeWatchEvent);
  const printed = printEvents(call, target, watching, events);
  const path = response!.continuesAt;
  if (!path) return 0;
  c.state = { ...c.state!, watching: { ...printed, path, isOpen: true } };
  return beforeNextPart(c, response!);
}
