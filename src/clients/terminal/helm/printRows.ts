import { goJson } from '../../../engine/go/json/goJson.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';

/** Chooses between a table, JSON and YAML. */
export const OUTPUT_FLAG: FlagTable = { output: { type: 'string', short: 'o', initial: 'table' } };

/** The cells of a row, by their keys in JSON. */
export type Row = Readonly<Record<string, string | number>>;

/** Prints a value in the format of `--output`. */
export function printOutput(
  { flags, env }: Invocation,
  value: unknown,
  table: string,
  json = goJson(value),
): void {
  const format = flags.text('output');
  const text = new Map([
    ['json', `${json}\n`],
    ['yaml', goYaml(value)],
    ['table', table],
  ]).get(format);
  if (text === undefined)
    throw new Error(`invalid argument "${format}" for "-o, --output" flag: invalid format type`);
  env.out(text);
}

/** A cell with several lines makes its row higher. Models: github.com/gosuri/uitable */
export function tableText(cells: readonly (readonly string[])[]): string {
  const lines = cells.flatMap((row) => {
    const parts = row.map((cell) => cell.split('\n'));
    const length = Math.max(...parts.map((part) => part.length));
    return Array.from({ length }, (_, i) => parts.map((part) => part[i] ?? ''));
  });
  const widths = (cells[0] ?? []).map((_, i) => Math.max(...lines.map((line) => line[i]!.length)));
  const table = lines
    .map((line) => line.map((cell, i) => cell.padEnd(widths[i]!)).join('\t'))
    .join('\n');
  return `${table}\n`;
}

/** Prints rows in the format of `--output`. `keys` gives the titles of the columns. */
export function printRows(c: Invocation, keys: string, rows: readonly Row[]): void {
  const head = keys.split(' ').map((key) => key.toUpperCase().replace('_', ' '));
  const cells = [
    ...(c.flags.bool('no-headers') ? [] : [head]),
    ...rows.map((row) => Object.values(row).map(String)),
  ];
  printOutput(c, rows, tableText(cells), JSON.stringify(rows));
}
