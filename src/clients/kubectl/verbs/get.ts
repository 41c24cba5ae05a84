import { GET_FLAGS, NO_RESOURCE, noneFound } from '../../../engine/kubectl/verbs/getting.ts';
import { ageOf } from '../../../engine/api/meta/humanDuration.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { ExitError, hasReason, oneOrMany } from '../../../engine/kubectl/errors.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';
import type { ObjectPrinter } from '../../../engine/kubectl/print/objectPrinter.ts';
import { objectPrinter } from '../../../engine/kubectl/print/objectPrinter.ts';
import { sortedBy, sortObjects } from '../../../engine/kubectl/print/sortBy.ts';
import type { Row, Table } from '../../../engine/api/print/Table.ts';
import type { Target, Targets } from '../../../engine/kubectl/targets.ts';
import { targetsOf } from '../resources/targets.ts';
import { blameNamespace, selectorQuery, typedItems } from '../../../engine/kubectl/targets.ts';
import { sendRaw } from './raw.ts';
import { getWatch } from './getWatch.ts';
import { TABLE_ACCEPT } from '../../../engine/kubectl/print/tableOptions.ts';
import { namesFiles } from '../../../engine/kubectl/manifest/manifestFiles.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import {
  asKubeList,
  ListWriter,
  printsInChunks,
} from '../../../engine/kubectl/print/ListWriter.ts';
import type { Page } from '../resources/listPages.ts';
import { checkHeld, CHUNK_SIZE, listPages } from '../resources/listPages.ts';
import { TablesWriter } from '../../../engine/kubectl/print/TablesWriter.ts';

/** `kubectl get`. Models: kubectl pkg/cmd/get */
export const GET: Command = {
  flags: {
    ...GET_FLAGS,
    'chunk-size': { type: 'int', initial: CHUNK_SIZE },
    raw: { type: 'string' },
    'server-print': { type: 'bool', initial: 'true' },
  },
  run,
};

async function run(c: Invocation): Promise<void> {
  if (c.flags.has('raw')) return sendRaw(c, 'GET');
  if (c.args.length === 0 && !namesFiles(c)) {
    throw new ExitError(1, NO_RESOURCE);
  }
  const printer = objectPrinter(c);
  const targets = targetsOf(c, c.args, { typeMeansAll: true });
  if (c.flags.bool('watch') || c.flags.bool('watch-only')) return getWatch(c, targets);
  if (printer) return printObjects(c, targets, printer);
  return printTables(c, targets);
}

/** Runs `read` for each target and returns the failures. */
async function forTargets(
  c: Invocation,
  t: Targets,
  read: (target: Target) => Promise<void>,
): Promise<readonly Error[]> {
  const errors = [...t.errors];
  for (const target of t.targets) {
    await read(target).catch((e: Error) => {
      c.env.signal.throwIfAborted();
      errors.push(e);
    });
  }
  return withoutIgnored(c, errors);
}

/** Reads the object of a target, or its collection in chunks. */
async function* readPages(
  c: Invocation,
  t: Target,
  { headers, query }: Pick<KubeRequest, 'headers' | 'query'> = {},
): AsyncGenerator<Page & KubeObject> {
  const path = apiPath(t.kind, t.namespace, t.name, c.flags.text('subresource'));
  const request = { path, ...(headers && { headers }), query: { ...query } };
  if (t.name === '') {
    yield* listPages(c, t.kind, { ...request, query: { ...selectorQuery(c), ...query } });
  } else {
    const read = c.client.ask({ ...request, method: 'GET' });
    yield (await read.catch((e) => c.client.perform(blameNamespace(t, e)))) as Page & KubeObject;
  }
}

/** Prints whole objects; several are printed as a list. */
async function printObjects(c: Invocation, t: Targets, printer: ObjectPrinter): Promise<void> {
  const streams = !t.single && !c.flags.has('sort-by') && printsInChunks(printer);
  const list = new ListWriter(printer);
  const held: KubeObject[] = [];
  const failures = await forTargets(c, t, async (target) => {
    const own: KubeObject[] = [];
    for await (const page of readPages(c, target)) {
      const objects = target.name === '' ? typedItems(page, target.kind) : [page];
      if (streams) c.env.out(list.add(objects));
      else checkHeld(held.length + own.push(...objects), page);
    }
    held.push(...own);
  });
  if (t.single && failures.length > 0) throw failures[0]!;
  if (held.length > 0) {
    const objects = sortObjects(held, c.flags.text('sort-by'));
    c.env.out(printer.print(t.single ? objects[0]! : asKubeList(objects)));
  } else if (!list.isEmpty || !c.flags.bool('ignore-not-found')) c.env.out(list.end());
  return raise(failures);
}

function raise(errors: readonly Error[]): void {
  const error = oneOrMany(errors);
  if (error) throw error;
}

function withoutIgnored(c: Invocation, errors: readonly Error[]): readonly Error[] {
  if (!c.flags.bool('ignore-not-found')) return errors;
  return errors.filter((e) => !hasReason(e, 'NotFound'));
}

/** Prints tables when all are read, or from the first incomplete one on, each chunk at once. */
async function printTables(c: Invocation, t: Targets): Promise<void> {
  const writer = new TablesWriter(c);
  const failures = await forTargets(c, t, async (target) => {
    for await (const table of readTables(c, target)) {
      writer.add(target.kind, table);
      if (table.metadata?.continue) writer.flush(t.targets);
    }
  });
  writer.flush();
  if (!writer.wrote && failures.length === 0 && !c.flags.bool('ignore-not-found')) noneFound(c, t);
  return raise(failures);
}

/** Reads the table of a target: in chunks, or as a whole when it is sorted. */
async function* readTables(c: Invocation, t: Target): AsyncGenerator<Table> {
  const headers = { accept: c.flags.bool('server-print') ? TABLE_ACCEPT : 'application/json' };
  const path = c.flags.text('sort-by');
  const now = c.client.transport.now();
  const rows: Row[] = [];
  const query = { ...(path && { includeObject: 'Object' }) };
  for await (const page of readPages(c, t, { headers, query })) {
    const table = asTable(page, now);
    if (path === '') yield table;
    else {
      checkHeld(rows.push(...(table.rows ?? [])), page);
      if (!page.metadata?.continue) yield { ...table, rows: sortedBy(rows, path, (r) => r.object) };
    }
  }
}

/** Converts a response that is not a table into one with names and ages. */
function asTable(answer: Table | KubeObject, now: number): Table {
  if (answer.kind === 'Table') return answer as Table;
  const { items } = answer as { items?: readonly KubeObject[] };
  const objects = items ?? [answer as KubeObject];
  return {
    kind: 'Table',
    metadata: answer.metadata,
    columnDefinitions: [
      { name: 'Name', type: 'string', format: 'name' },
      { name: 'Age', type: 'string' },
    ],
    rows: objects.map((object) => ({
      cells: [object.metadata?.name, ageOf(object.metadata?.creationTimestamp, now)],
      object,
    })),
  };
}
