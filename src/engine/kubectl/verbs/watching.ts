import { goJson } from '../../go/json/goJson.ts';
import { TABLE_TABS, TabWriter } from '../../go/tabWriter.ts';
import { apiPath } from '../../api/apiPath.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { Table } from '../../api/print/Table.ts';
import { TablePrinter } from '../../api/print/Table.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import type { StatusBody } from '../errors.ts';
import { KubectlError, StatusError } from '../errors.ts';
import type { KubeRequest, KubeWatchEvent } from '../KubeRequest.ts';
import { objectPrinter } from '../print/objectPrinter.ts';
import { TABLE_ACCEPT, tableOptions } from '../print/tableOptions.ts';
import type { Target, Targets } from '../targets.ts';
import { selectorQuery, typedItems } from '../targets.ts';

/** Returns the only target of `kubectl get --watch`. */
export function watchedTarget({ targets, errors }: Targets): Target {
  if (errors.length > 0) throw errors[0]!;
  if (targets.length !== 1) throw new KubectlError('you may only specify a single resource type');
  return targets[0]!;
}

/** Returns the request for what exists before the watch. */
export function firstRead(c: CommandLine, { kind, namespace, name }: Target) {
  const headers: Record<string, string> = objectPrinter(c) ? {} : { accept: TABLE_ACCEPT };
  const query = name === '' ? selectorQuery(c) : {};
  return { method: 'GET', path: apiPath(kind, namespace, name), headers, query } as const;
}

/** Returns the response to `firstRead` as events. A named object is left to the watch, which begins with it. */
export function firstEvents(c: CommandLine, t: Target, page: KubeObject): KubeWatchEvent[] {
  if (t.name !== '' || c.flags.bool('watch-only')) return [];
  const objects = Object.hasOwn(page, 'items') ? typedItems(page, t.kind) : [page];
  return objects.map((object) => ({ type: 'ADDED', object }));
}

/** Returns the watch that follows `firstRead`. The version of a single object may be too old to begin at. */
export function watchRequest(c: CommandLine, t: Target, listed = '0'): KubeRequest {
  const read = firstRead(c, t);
  const from: Record<string, string> =
    t.name === ''
      ? { resourceVersion: listed }
      : { fieldSelector: `metadata.name=${t.name}`, resourceVersion: '0' };
  const query = { ...read.query, ...from, watch: 'true' };
  return { ...read, path: apiPath(t.kind, t.namespace), query };
}

/** Returns whether the first event of the watch is not printed. */
export function skipsFirstEvent(c: CommandLine, t: Target): boolean {
  return t.name !== '' && c.flags.bool('watch-only');
}

/** Returns a function that formats one event after the other, and throws the error of an `ERROR`. */
export function eventPrinter(
  c: CommandLine,
  t: Target,
  tabs = new TabWriter(TABLE_TABS),
): (e: KubeWatchEvent) => string {
  const withTypes = c.flags.bool('output-watch-events');
  const printer = objectPrinter(c);
  const tables = new TablePrinter(tableOptions(c, t.kind, false));
  return ({ type, object }) => {
    if (type === 'ERROR') throw new StatusError(object as StatusBody);
    if (type === 'BOOKMARK') return '';
    if (!printer) {
      tables.print(object as Table, tabs, withTypes ? type : '');
      return tabs.flush();
    }
    if (!withTypes || printer.format === 'name') return printer.print(object as KubeObject);
    // Scripts rely on one line for each event.
    if (printer.format === 'json') return `{"type":"${type}","object":${goJson(object)}}\n`;
    return printer.print({ type, object } as KubeObject);
  };
}
