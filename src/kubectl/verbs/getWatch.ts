import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../cli/Command.ts';
import { KubectlError, StatusError } from '../client/errors.ts';
import type { StatusBody } from '../client/errors.ts';
import { apiPath } from '../../engine/api/apiPath.ts';
import type { KubeWatchEvent } from '../client/Transport.ts';
import type { ObjectPrinter } from '../print/objectPrinter.ts';
import type { Table } from '../../engine/api/print/Table.ts';
import { TablePrinter } from '../../engine/api/print/Table.ts';
import { TABLE_TABS, TabWriter } from '../../go/tabWriter.ts';
import type { Target, Targets } from '../resources/targets.ts';
import { selectorQuery, typedItems } from '../resources/targets.ts';
import { TABLE_ACCEPT, tableOptions } from './tableOptions.ts';
import type { Page } from '../resources/listPages.ts';
import { listPages } from '../resources/listPages.ts';

/** Prints one watched object, or the rows of a table. */
type Show = (object: unknown, eventType: string) => void;

/** `kubectl get -w`: prints the existing objects, then every change until cancelled. */
export async function getWatch(
  c: Invocation,
  t: Targets,
  printer: ObjectPrinter | undefined,
): Promise<void> {
  if (t.errors.length > 0) throw t.errors[0]!;
  if (t.targets.length !== 1) {
    throw new KubectlError('you may only specify a single resource type');
  }
  const target = t.targets[0]!;
  const headers: Record<string, string> = printer ? {} : { accept: TABLE_ACCEPT };
  const show = shower(c, target, printer);
  const path = apiPath(target.kind, target.namespace, target.name);
  const query = target.name === '' ? selectorQuery(c) : {};
  const request = { method: 'GET', path, headers, query } as const;
  const pages = target.name === '' ? listPages(c, target.kind, request) : [c.client.ask(request)];
  let listed: string | undefined;
  for await (const page of pages as AsyncIterable<KubeObject>) {
    listed = page.metadata?.resourceVersion;
    if (c.flags.bool('watch-only')) break;
    for (const o of 'items' in page ? typedItems(page as Page, target.kind) : [page])
      show(o, 'ADDED');
  }
  const watching = {
    ...query,
    ...(target.name === '' ? {} : { fieldSelector: `metadata.name=${target.name}` }),
    resourceVersion: listed ?? '0',
    watch: 'true',
  };
  const r = { method: 'GET', path: apiPath(target.kind, target.namespace), headers } as const;
  await c.client.watch({ ...r, query: watching }, (e) => onEvent(e, show));
}

function onEvent(e: KubeWatchEvent, show: Show): undefined {
  if (e.type === 'ERROR') throw new StatusError(e.object as StatusBody);
  if (e.type !== 'BOOKMARK') show(e.object, e.type);
}

function shower(c: Invocation, t: Target, printer: ObjectPrinter | undefined): Show {
  const events = c.flags.bool('output-watch-events');
  if (printer) {
    return (o, type) => {
      const wrapped = { kind: 'WatchEvent', apiVersion: 'v1', type, object: o };
      c.env.out(printer.print((events ? wrapped : o) as KubeObject));
    };
  }
  const tables = new TablePrinter(tableOptions(c, t.kind, false));
  const w = new TabWriter(TABLE_TABS);
  return (o, type) => {
    tables.print(o as Table, w, events ? type : '');
    c.env.out(w.flush());
  };
}
