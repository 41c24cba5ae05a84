import { SECOND } from '../../sim/time.ts';
import { checkLength } from '../limits.ts';
import { ToolError } from '../ToolError.ts';

const SECONDS: Readonly<Record<string, number>> = { m: 60, h: 3600, d: 86_400 };

/** Longer waits never end: their end would not be an exact number of microseconds. */
const DURATION_MAX_US = 100 * 365 * 86_400 * SECOND;

/** Returns the bytes of `10`, `4K`, `1MB` or `2GiB`. */
export function parseSize(text: string): number {
  const [, digits, unit = '', suffix] =
    /^(\d{1,15}(?:\.\d+)?)(?:([kmgt])(i?b)?)?$/i.exec(text) ?? [];
  if (digits === undefined) throw new ToolError(`invalid number '${text}'`);
  let bytes = Number(digits);
  for (let i = ' kmgt'.indexOf(unit.toLowerCase()); i > 0; i--) {
    bytes *= suffix?.length === 1 ? 1000 : 1024;
  }
  return Math.floor(bytes);
}

/** Returns a size as `ls -h` and `df -h` print it. */
export function humanSize(bytes: number, busybox: boolean): string {
  let [value, unit] = [bytes, 0];
  for (; value >= 1024 && unit < 5; unit++) value /= 1024;
  if (unit === 0) return String(bytes);
  const rounded = value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value);
  return `${busybox ? value.toFixed(1) : rounded}${' KMGTP'[unit]}`;
}

/** Returns the µs of `5`, `0.5`, `2m` or `infinity`. */
export function parseDuration(text: string, busybox: boolean): number {
  if (/^inf(inity)?$/i.test(text)) return Infinity;
  const [, digits, unit = ''] = /^((?:\d+(?:\.\d*)?|\.\d+)(?:e\d+)?)([smhd]?)$/.exec(text) ?? [];
  if (!digits) throw new ToolError(`invalid ${busybox ? 'number' : 'time interval'} '${text}'`);
  const us = Math.round(Number(digits) * (SECONDS[unit] ?? 1) * SECOND);
  return us > DURATION_MAX_US ? Infinity : us;
}

/** Aligns the cells of rows. `align` has `r` for each column that is aligned to the right. */
export function alignRows(rows: readonly (readonly string[])[], align = '', gap = ' '): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  checkLength(rows.length * widths.reduce((sum, width) => sum + width, 0));
  const pad = (cell: string, i: number, row: readonly string[]): string =>
    align[i] === 'r' ? cell.padStart(widths[i]!) : cell.padEnd(i + 1 < row.length ? widths[i]! : 0);
  return rows.map((row) => row.map(pad).join(gap));
}
