import { ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { tabbed } from '../../../engine/go/tabWriter.ts';
import { GoTemplate } from '../../../engine/go/template/GoTemplate.ts';
import { TemplateSet } from '../../../engine/go/template/TemplateSet.ts';
import { takes } from '../../../engine/go/template/templateValues.ts';
import type { DockerRun } from './DockerRun.ts';

type Row = Readonly<Record<string, string>>;

const UNITS = [
  ['days', 86_400],
  ['hours', 3600],
  ['minutes', 60],
] as const;

/** Returns the 12 digits by which an ID is shown. */
export function shortId(id: string): string {
  return id.slice(0, 12);
}

/** Returns an image's name as the program shows it: docker omits its own registry. */
export function shownName({ isPodman }: DockerRun, name: string): string {
  return isPodman ? name : name.replace(/^docker\.io\/(?:library\/)?/, '');
}

/** Formats the time since a moment: `5 seconds`. */
export function since({ transport }: DockerRun, at: number): string {
  const seconds = Math.floor((transport.now() - at) / 1e6);
  if (seconds < 2) return seconds < 1 ? 'Less than a second' : '1 second';
  const [unit, size] = UNITS.find(([, length]) => seconds >= 2 * length) ?? ['seconds', 1];
  return `${Math.floor(seconds / size)} ${unit}`;
}

/** Formats bytes with three digits: `72.2MB`. */
export function sizeText(bytes: number): string {
  const power = Math.min(3, Math.floor((String(bytes).length - 1) / 3));
  return `${Number((bytes / 1000 ** power).toPrecision(3))}${['B', 'kB', 'MB', 'GB'][power]}`;
}

/** Returns a line for each value, by a `--format`. */
export function formatted(format: string, values: readonly unknown[]): string {
  const json = (value: unknown): string =>
    JSON.stringify(value ?? null, (_, v: unknown) => (typeof v === 'bigint' ? Number(v) : v));
  const functions = new TemplateSet({ json: takes('tree', json) });
  try {
    const template = new GoTemplate(format === 'json' ? '{{json .}}' : format, '', functions);
    return values.map((value) => `${template.text(value, false)}\n`).join('');
  } catch (error) {
    throw new ToolError((error as Error).message);
  }
}

/** Prints rows under a head with the same keys, or as `-q` and `--format` specify. */
export function printRows(
  { out, isPodman }: DockerRun,
  o: Options,
  head: Row,
  rows: readonly Row[],
): void {
  const usual = `table ${Object.keys(head)
    .map((key) => `{{.${key}}}`)
    .join('\t')}`;
  const format = o.has('q')
    ? '{{.ID}}'
    : (o
        .value('format')
        ?.replaceAll('\\t', '\t')
        .replace(/^table$/, usual) ?? usual);
  if (!format.startsWith('table ')) return out(formatted(format, rows));
  out(
    tabbed(formatted(format.slice('table '.length), [head, ...rows]), {
      minWidth: 10,
      padding: isPodman ? 2 : 3,
    }),
  );
}
