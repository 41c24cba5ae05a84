import { JsonPath, valueText } from '../../go/jsonpath/jsonPath.ts';
import { parseRfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';
import { ageOf } from '../meta/humanDuration.ts';
import type { KubeObject } from '../meta/ObjectMeta.ts';
import type { TableCell, TableColumn, TablePrinter } from '../meta/TablePrinter.ts';
import { AGE_COLUMN, NAME_COLUMN } from '../meta/TablePrinter.ts';
import type { PrinterColumn } from './customresourcedefinition/fields.ts';

const AGE: PrinterColumn = {
  name: 'Age',
  type: 'date',
  description: AGE_COLUMN.description,
  jsonPath: '.metadata.creationTimestamp',
};

function columnOf(c: PrinterColumn): TableColumn {
  const text = `Custom resource definition column (in JSONPath format): ${c.jsonPath}`;
  return {
    name: c.name ?? '',
    type: (c.type ?? 'string') as TableColumn['type'],
    format: c.format ?? '',
    description: c.description || text,
    priority: c.priority ?? 0,
  };
}

/** Returns the first result of a column's path. A path that fails gives an empty cell. */
function firstAt(o: KubeObject, path = ''): unknown {
  try {
    return new JsonPath(`{${path}}`).find(o)[0];
  } catch {
    return undefined;
  }
}

function isPath(path = ''): boolean {
  try {
    return Boolean(new JsonPath(`{${path}}`));
  } catch {
    return false;
  }
}

function cellOf(c: PrinterColumn, o: KubeObject, now: SimTime): TableCell {
  const v = firstAt(o, c.jsonPath);
  if (v === undefined) return null;
  if (v === null) return c.type === 'string' ? '<no value>' : null;
  switch (c.type) {
    case 'integer':
      return typeof v === 'number' ? Math.trunc(v) : null;
    case 'number':
      return typeof v === 'number' ? v : null;
    case 'boolean':
      return typeof v === 'boolean' ? v : null;
    case 'date':
      if (typeof v !== 'string') return null;
      return v !== '' && parseRfc3339(v) === undefined ? '<invalid>' : ageOf(v, now);
    default:
      return valueText(v);
  }
}

/**
 * Returns the table with a definition's printer columns, up to the first whose path is malformed.
 * Models: apiextensions-apiserver tableconvertor
 */
export function customTable(given: readonly PrinterColumn[] | undefined): TablePrinter {
  const all = given?.length ? given : [AGE];
  const broken = all.findIndex((c) => !isPath(c.jsonPath));
  const own = broken < 0 ? all : all.slice(0, broken);
  return {
    columns: [NAME_COLUMN, ...own.map(columnOf)],
    cells: (o, now) => [o.metadata?.name ?? '', ...own.map((c) => cellOf(c, o, now))],
  };
}
