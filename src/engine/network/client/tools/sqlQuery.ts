import { evaluateArithmetic } from '../../../shell/lang/arithmetic.ts';
import { formatTime } from '../../../shell/text/formatTime.ts';
import { NotModelled } from '../../../shell/ToolError.ts';

/** What a client has after its login. */
export interface SqlSession {
  readonly protocol: 'postgres' | 'mysql';
  readonly user: string;
  readonly database: string;
  readonly version: string;
  readonly databases: readonly string[];
}

/** The result of a query. */
export interface SqlTable {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

const NO_VARIABLES = { number: () => 0n, setNumber: () => {} };
const STATEMENT_MAX = 1000;

function valueOf(expression: string, s: SqlSession, now: number): string | undefined {
  const isPostgres = s.protocol === 'postgres';
  if (/^'[^']*'$/.test(expression)) return expression.slice(1, -1);
  if (/^[-+*%()\d ]+$/.test(expression))
    return String(evaluateArithmetic(expression, NO_VARIABLES));
  const name = expression.toLowerCase().replace(/^(current_|@@)|\(\)$/g, '');
  if (name === 'version')
    return isPostgres ? `PostgreSQL ${s.version} on x86_64-pc-linux-gnu` : s.version;
  if (name === 'now' || name === 'timestamp')
    return formatTime(isPostgres ? '%F %T.%6N+00' : '%F %T', now);
  if (name === 'database') return s.database || 'NULL';
  return name === 'user' ? s.user : undefined;
}

/** Courses create tables to show that a volume outlives its Pod. A file elsewhere in the volume would not prove that. */
const PERSISTENCE_HINT =
  'hint: to show that data persists, write a file to the data directory with "touch DATA_DIR/test", recreate the Pod, and check that the file is still there. DATA_DIR is $PGDATA for PostgreSQL and /var/lib/mysql for MySQL\n';

/** Evaluates a SELECT of constants and session values, or lists the databases. There are no tables. */
export function sqlQuery(statement: string, s: SqlSession, now: number): SqlTable {
  const isPostgres = s.protocol === 'postgres';
  const missing = new NotModelled(
    `SQL other than SELECT without tables: ${statement.slice(0, 40)}`,
  );
  missing.message += `\n${PERSISTENCE_HINT.trimEnd()}`;
  if ((isPostgres ? /^\\l(ist)?$/ : /^show\s+databases$/i).test(statement)) {
    return { header: [isPostgres ? 'Name' : 'Database'], rows: s.databases.map((name) => [name]) };
  }
  const items = /^select\s(.*)/is.exec(statement)?.[1]?.match(/('[^']*'|[^,'])+/g);
  if (!items || statement.length > STATEMENT_MAX) throw missing;
  const columns = items.map((item) => {
    const [expression = '', alias] = item.trim().split(/\s+as\s+(?=\w+$)/i);
    const value = valueOf(expression, s, now);
    if (value === undefined) throw missing;
    const name = isPostgres
      ? /^[a-z_]+/.exec(expression.toLowerCase())?.[0]
      : expression.replaceAll("'", '');
    return { name: alias ?? name ?? '?column?', value };
  });
  return { header: columns.map((k) => k.name), rows: [columns.map((k) => k.value)] };
}

function padded({ header, rows }: SqlTable): { widths: number[]; cells: string[][] } {
  const widths = header.map((name, i) =>
    Math.max(name.length, ...rows.map((row) => row[i]!.length)),
  );
  const pad = (cell: string, i: number): string =>
    /^-?\d+$/.test(cell) ? cell.padStart(widths[i]!) : cell.padEnd(widths[i]!);
  return { widths, cells: rows.map((row) => row.map(pad)) };
}

const rowCount = ({ rows }: SqlTable): string =>
  `${rows.length} row${rows.length === 1 ? '' : 's'}`;

/** Formats a table as psql does. */
export function psqlLines(
  table: SqlTable,
  aligned: boolean,
  withHeader: boolean,
): readonly string[] {
  const { widths, cells } = padded(table);
  const centered = table.header.map((name, i) =>
    name.padStart((widths[i]! + name.length) >> 1).padEnd(widths[i]!),
  );
  const head = aligned
    ? [` ${centered.join(' | ')} `, widths.map((w) => '-'.repeat(w + 2)).join('+')]
    : [table.header.join('|')];
  const body = aligned
    ? cells.map((row) => ` ${row.join(' | ')}`.trimEnd())
    : table.rows.map((r) => r.join('|'));
  return [
    ...(withHeader ? [...head, ...body, `(${rowCount(table)})`] : body),
    ...(aligned ? [''] : []),
  ];
}

/** Formats a table as mysql does. */
export function mysqlLines(
  table: SqlTable,
  aligned: boolean,
  withHeader: boolean,
): readonly string[] {
  if (!aligned)
    return [...(withHeader ? [table.header] : []), ...table.rows].map((row) => row.join('\t'));
  const { widths, cells } = padded(table);
  const rule = `+${widths.map((w) => '-'.repeat(w + 2)).join('+')}+`;
  const line = (row: readonly string[]): string =>
    `| ${row.map((cell, i) => cell.padEnd(widths[i]!)).join(' | ')} |`;
  return [...(withHeader ? [rule, line(table.header)] : []), rule, ...cells.map(line), rule];
}
