import { findHint } from '../../../panels/terminal/findHint.ts';
import type { Row, Source } from './Evidence.ts';

/** The lines that are shown unless the step chooses others. Long ones take the picture's height, so there are fewer. */
const USUAL_LINES = { short: 8, long: 4, longFrom: 60 };
/** The lines that follow the command when space is short, and the characters at which one wraps. */
const BRIEF = { lines: 3, columns: 112 };
/** A longer line is cut, so that it cannot push all others off the card. */
const LINE_MAX = 400;
const HEADER = /^[A-Z][A-Z\d()%/_. -]*?(?:\((?:cores|bytes)\)[A-Z\d()%/_. -]*?)*$/;
const ERROR = /^(?:error\b|The .+ is invalid|curl: \(|wget: |command terminated)/i;
/** The newest lines of these commands are the last ones. */
const CHRONOLOGICAL = /\s(?:logs|events?|rollout status|-w|--watch)(?:\s|$)/;
// oxlint-disable-next-line no-control-regex -- programs in containers print colors
const COLORS = /\u001B\[[\d;]*[A-Za-z]/g;

/** Returns whether a line is the simulator's own advice, which the real command does not print. */
export const isAdvice = (line: string): boolean =>
  /^(?:note|hint): /.test(line) && findHint(line) !== undefined;

const isPrinted = ({ text }: Row): boolean => text !== '' && !isAdvice(text);

const cut = (text: string): string =>
  text.length > LINE_MAX ? `${text.slice(0, LINE_MAX)}…` : text;

/** Returns the command of an action on one line; '' if it has none. */
export function commandOf({ script }: Pick<Source, 'script'>): string {
  if (script?.is !== 'line') return script ? 'kubectl apply' : '';
  const [first, ...rest] = script.text
    .trim()
    .replaceAll(/ *\\\n */g, ' ')
    .split('\n');
  return cut(rest.length > 0 ? `${first} …` : first!);
}

/** Splits a line at its header's columns, because cells can be empty or contain spaces. */
function cellsOf(line: string, starts: readonly number[]): readonly string[] | undefined {
  // A watch widens its columns as it goes.
  const spaced = line.split(/ {2,}/);
  if (spaced.length === starts.length) return spaced;
  const isAligned = starts.slice(1).every((start) => line.slice(start - 2, start).trim() === '');
  if (!isAligned || spaced.length < 2) return undefined;
  return starts.map((start, i) => line.slice(start, starts[i + 1]).trim());
}

/** Returns all lines of an output, with the cells of those that belong to a table. */
export function outputLines({ output }: Pick<Source, 'output'>): readonly Row[] {
  const plain = output.replaceAll(COLORS, '').replaceAll('\t', '  ').replace(/^\n+/, '').trimEnd();
  let header: { readonly table: number; readonly starts: readonly number[] } | undefined;
  return (plain === '' ? [] : plain.split('\n')).map((line, index): Row => {
    const text = cut(line.trimEnd().split('\r').at(-1)!);
    if (!header && text.includes('  ') && HEADER.test(text)) {
      const starts = [...text.matchAll(/(?<=^| {2})\S/g)].map((match) => match.index);
      header = { table: index, starts };
      return { kind: 'parent', text, cells: text.split(/ {2,}/), table: index };
    }
    const cells = header && cellsOf(text, header.starts);
    if (header && cells) return { kind: 'same', text, cells, table: header.table };
    header = undefined;
    return { kind: ERROR.test(text) ? 'error' : 'same', text };
  });
}

function endsWithNewest(source: Source): boolean {
  return source.hasFailed || CHRONOLOGICAL.test(commandOf(source));
}

/** Returns the numbers of the lines that are shown unless the step chooses others. */
export function usualLines(source: Source, lines: readonly Row[]): readonly number[] {
  const numbers = lines.flatMap((line, i) => (isPrinted(line) ? i + 1 : []));
  const isLast = endsWithNewest(source);
  const take = (count: number) => (isLast ? numbers.slice(-count) : numbers.slice(0, count));
  const { short, long, longFrom } = USUAL_LINES;
  const wide = take(short).filter(
    (n) => !lines[n - 1]!.cells && lines[n - 1]!.text.length >= longFrom,
  );
  return take(wide.length > long ? long : short);
}

/** Returns the names of the columns of all tables. */
export function columnsOf(lines: readonly Row[]): readonly string[] {
  return [...new Set(lines.flatMap(({ cells, table }, i) => (table === i ? cells! : [])))];
}

/** Returns the columns without two that make `-o wide` very wide, unless a Pod has a value there. */
export function usualColumns(lines: readonly Row[]): readonly string[] {
  const hasValue = (name: string): boolean =>
    lines.some(({ cells, table = 0 }) => {
      const cell = cells?.[lines[table]!.cells!.indexOf(name)];
      return cell !== undefined && cell !== name && cell !== '<none>';
    });
  return columnsOf(lines).filter(
    (name) => !['NOMINATED NODE', 'READINESS GATES'].includes(name) || hasValue(name),
  );
}

interface Choice {
  readonly lines?: readonly number[] | undefined;
  readonly columns?: readonly string[] | undefined;
}

/** Replaces the gaps with a single one, which counts the lines that are not shown. */
function withCount(rows: readonly Row[], lines: readonly Row[]): readonly Row[] {
  const last = rows.findLast(({ kind }) => kind === 'gap');
  const shown = rows.slice(1).filter(({ kind }) => kind !== 'gap');
  const omitted = lines.filter(isPrinted).length - shown.filter(isPrinted).length;
  return rows.flatMap((row) =>
    row === last ? { ...row, omitted } : row.kind === 'gap' ? [] : row,
  );
}

/** Returns a command and the chosen part of its output. A row of a table brings its header. */
export function outputRows(source: Source, choice: Choice): readonly Row[] {
  const lines = outputLines(source);
  const columns = choice.columns ?? usualColumns(lines);
  const numbers = choice.lines ?? usualLines(source, lines);
  const shown = new Set(numbers.flatMap((number) => [number - 1, lines[number - 1]?.table]));
  const rows: Row[] = [{ kind: 'command', text: `$ ${source.line ?? commandOf(source)}` }];
  for (const [i, line] of lines.entries()) {
    if (shown.has(i)) {
      const cells = line.cells?.filter((_, n) => columns.includes(lines[line.table!]!.cells![n]!));
      rows.push(cells?.length ? { ...line, cells } : line);
    } else if (isPrinted(line) && rows.at(-1)!.kind !== 'gap')
      rows.push({ kind: 'gap', text: '…' });
  }
  return choice.lines ? rows : withCount(rows, lines);
}

/** Returns the command and three lines: errors, then those that have one of `names`, then the usual ones. */
export function briefRows(
  source: Source,
  { columns }: Choice,
  names: readonly string[],
): readonly Row[] {
  const lines = outputLines(source);
  const numbersOf = (test: (row: Row) => boolean) =>
    lines.flatMap((row, i) => (test(row) ? i + 1 : []));
  const usual = usualLines(source, lines);
  const named = numbersOf(({ text }) => !isAdvice(text) && names.some((one) => text.includes(one)));
  const ranked = [
    ...numbersOf(({ kind }) => kind === 'error').reverse(),
    // The answer of nslookup is on the line after the name.
    ...named.flatMap((n) => (lines[n]?.text.startsWith('Address:') ? [n, n + 1] : n)),
    ...(endsWithNewest(source) ? usual.toReversed() : usual),
  ];
  // A command that retries prints the same line again.
  const chosen = new Map<string, number>();
  let room = BRIEF.lines;
  for (const number of ranked) {
    const { kind, text, cells } = lines[number - 1]!;
    const needed = cells ? 1 : Math.ceil(text.length / BRIEF.columns);
    if (kind === 'parent' || chosen.has(text) || (needed > room && chosen.size > 0)) continue;
    chosen.set(text, number);
    room -= needed;
  }
  const numbers = chosen.size > 0 ? [...chosen.values()] : usual;
  const rows = withCount(outputRows(source, { columns, lines: numbers }), lines);
  // One short line takes no more room than its count.
  const isShort = lines.every(({ text, cells }) => cells || text.length <= BRIEF.columns);
  return isShort && rows.some(({ omitted }) => omitted === 1)
    ? outputRows(source, { columns })
    : rows;
}
