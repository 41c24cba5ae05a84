import type { Table } from '../../../api/print/Table.ts';
import { ExitError, hasReason } from '../../../kubectl/errors.ts';
import { namesFiles } from '../../../kubectl/manifest/manifestFiles.ts';
import { asKubeList } from '../../../kubectl/print/ListWriter.ts';
import type { ObjectPrinter } from '../../../kubectl/print/objectPrinter.ts';
import { objectPrinter } from '../../../kubectl/print/objectPrinter.ts';
import { sortedBy, sortObjects } from '../../../kubectl/print/sortBy.ts';
import { TABLE_ACCEPT } from '../../../kubectl/print/tableOptions.ts';
import { TablesWriter } from '../../../kubectl/print/TablesWriter.ts';
import type { Targets } from '../../../kubectl/targets.ts';
import { NO_RESOURCE, noneFound } from '../../../kubectl/verbs/getting.ts';
import { watchedTarget } from '../../../kubectl/verbs/watching.ts';
import type { InClusterCall } from './InClusterCall.ts';
import { failuresOf, readAll, readTarget } from './reading.ts';
import { beginWatch } from './watch.ts';

function printTables(call: InClusterCall, t: Targets): readonly Error[] {
  const writer = new TablesWriter(call);
  const path = call.flags.text('sort-by');
  const request = {
    headers: { accept: TABLE_ACCEPT },
    query: { ...(path && { includeObject: 'Object' }) },
  };
  const failures = failuresOf(t.targets, (target) => {
    const table = readTarget(call, target, request) as Table;
    const rows = table.rows ?? [];
    writer.add(target.kind, {
      ...table,
      rows: path ? sortedBy(rows, path, (r) => r.object) : rows,
    });
  });
  writer.flush();
  const errors = [...t.errors, ...failures];
  if (!writer.wrote && errors.length === 0 && !call.flags.bool('ignore-not-found'))
    noneFound(call, t);
  return errors;
}

function printObjects(call: InClusterCall, t: Targets, printer: ObjectPrinter): readonly Error[] {
  const { found, errors } = readAll(call, t);
  const objects = sortObjects(
    found.map((f) => f.object),
    call.flags.text('sort-by'),
  );
  if (objects.length > 0 || !(t.single || call.flags.bool('ignore-not-found')))
    call.env.out(printer.print(t.single ? objects[0]! : asKubeList(objects)));
  return errors;
}

/** `kubectl get`. Returns its failures. */
export function get(call: InClusterCall): readonly Error[] {
  const { args, flags } = call;
  if (args.length === 0 && !namesFiles(call)) throw new ExitError(1, NO_RESOURCE);
  const printer = objectPrinter(call);
  const targets = call.targets(args, { typeMeansAll: true });
  if (flags.bool('watch') || flags.bool('watch-only')) {
    beginWatch(call, watchedTarget(targets));
    return [];
  }
  const errors = printer ? printObjects(call, targets, printer) : printTables(call, targets);
  return errors.filter((e) => !(flags.bool('ignore-not-found') && hasReason(e, 'NotFound')));
}
