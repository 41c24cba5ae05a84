import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { BLOCK_SCALAR, YAML_KEY } from '../manifest/lineParts.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { hasContent, indentOf, keyColumn, keyIn, neighbor, splitComment } from './outline.ts';
import { closedValues, LINE_MAX, withKey } from './punctuation.ts';
import type { Trials } from './Reading.ts';

type Lines = readonly string[];

/** One way to read a line: as it is written, or with other punctuation. */
export interface LineReading {
  readonly hasDash: boolean;
  /** The column in which the text begins, after any hyphen. */
  readonly column: number;
  /** The key and the value, without the comment. */
  readonly text: string;
  readonly key: string | undefined;
  /** It is empty if the value is on the next lines. */
  readonly value: string;
  readonly changes: readonly TextError[];
}

/** A line with a key or a list item, and the further lines of its quoted or literal value. */
export interface Entry {
  readonly at: number;
  readonly end: number;
  readonly indent: number;
  /** The next line is indented further. */
  readonly hasBlock: boolean;
  readonly readings: readonly LineReading[];
}

/** The value with which a block scalar begins. */
export const LITERAL = new RegExp(`^${BLOCK_SCALAR}$`);

/** Starting the parser takes about as long as parsing this many characters. */
const PARSER_WORK = 30;

function lineReading(lead: Pick<LineReading, 'hasDash' | 'column' | 'changes'>, text: string) {
  const head = YAML_KEY.exec(text)?.[0] ?? '';
  const key =
    head === ''
      ? undefined
      : head
          .slice(0, -1)
          .trimEnd()
          .replace(/^(["'])(.*)\1$/, '$2');
  // An anchor or a tag says nothing about the value's shape.
  const value = text.slice(head.length).replace(/^ *(?:[&!]\S+ *)*/, '');
  return { ...lead, text, key, value };
}

/** Asks the parser only about the values that it might refuse. */
function isReadable(trials: Trials, value: string): boolean {
  const isPlain = !/^["'[{@`%]|^\*\W|^\*$|: /.test(value);
  if (isPlain || !trials.affords(PARSER_WORK + value.length)) return true;
  return !readManifest(`a: ${value}`)[0]!.mistake;
}

/** Returns the readings of a line's hyphen and colon. The first is the line as it is written. */
function keyReadings(line: string): readonly LineReading[] {
  const [own] = splitComment(line);
  const [lead, dash] = /^ *(-(?: +|$))?/.exec(own)!;
  const [column, text] = [lead.length, own.slice(lead.length)];
  const readings = [lineReading({ hasDash: dash !== undefined, column, changes: [] }, text)];
  if (own.length > LINE_MAX) return readings;
  // A single letter is more likely to be a flag.
  if (dash === undefined && /^-(?:[^-\s].|--\w|-\w$)/.test(text)) {
    const changes = [{ code: 'spaceAfterDash', params: {} }] as const;
    readings.push(lineReading({ hasDash: true, column: column + 1, changes }, text.slice(1)));
  }
  const second = dash === undefined ? undefined : /^- +(?=\S)/.exec(text)?.[0].length;
  if (second !== undefined) {
    const changes = [{ code: 'twoDashes', params: {} }] as const;
    readings.push(
      lineReading({ hasDash: true, column: column + second, changes }, text.slice(second)),
    );
  }
  return readings.flatMap((one) => {
    const keyed = withKey(one.text);
    return keyed ? [one, withChange(one, keyed, keyed.text)] : one;
  });
}

function withChange(reading: LineReading, { code, params }: TextError, text: string): LineReading {
  return lineReading({ ...reading, changes: [...reading.changes, { code, params }] }, text);
}

/** Replaces a reading whose value YAML cannot read by those that close or quote it. */
function valueReadings(trials: Trials, reading: LineReading): readonly LineReading[] {
  const { text, value } = reading;
  if (text.length > LINE_MAX || isReadable(trials, value)) return [reading];
  const closed = [...closedValues(value)].filter((one) => isReadable(trials, one.text));
  const head = text.slice(0, -value.length);
  return closed.length > 0
    ? closed.map((one) => withChange(reading, one, head + one.text))
    : [reading];
}

/** Returns the index after the lines with text that follow a line and pass a test. */
function runEnd(lines: Lines, at: number, continues: (line: string) => boolean): number {
  let last = at;
  for (let i = at + 1; i < lines.length; i++) {
    if (/^ *$/.test(lines[i]!)) continue;
    if (!continues(lines[i]!)) break;
    last = i;
  }
  return last + 1;
}

/** Returns whether a line has a key that lacks only its space, or begins another block scalar. */
function looksLikeEntry(line: string): boolean {
  const { changes, value } = keyReadings(line).at(-1)!;
  const lacksSpace = changes.some(({ code }) => code === 'spaceAfterColon');
  return (lacksSpace && !value.startsWith('//')) || LITERAL.test(value);
}

/**
 * Returns the index after the text of a block scalar. Lines that are indented too little count as
 * text if they have no key, and begin no further left than the column `outermost`.
 */
export function literalEnd(lines: Lines, at: number, outermost = 0): number {
  // The text may have only lines that look like comments.
  const least = lines
    .slice(at + 1, neighbor(lines, at, 1) + 1)
    .filter((line) => line.trim() !== '')
    .map(indentOf)
    .findLast((indent) => indent > indentOf(lines[at]!));
  if (least === undefined) return runEnd(lines, at, (line) => keyIn(line) === undefined);
  const column = keyColumn(lines[at]!);
  const isText = (line: string): boolean =>
    indentOf(line) >= outermost &&
    keyIn(line) === undefined &&
    (indentOf(line) > column || !looksLikeEntry(line));
  let end = runEnd(
    lines,
    at,
    (line) => indentOf(line) >= least || !hasContent(line) || isText(line),
  );
  // A comment after the text belongs to the next entry.
  while (indentOf(lines[end - 1]!) < least && !hasContent(lines[end - 1]!)) end--;
  return end;
}

/** Returns the index after the lines of a value. The indentation of its key may be wrong. */
function valueEnd(trials: Trials, lines: Lines, at: number, value: string): number {
  if (LITERAL.test(value)) {
    const [inner, end] = [literalEnd(lines, at, keyColumn(lines[at]!)), literalEnd(lines, at)];
    // Only the schema can tell whether one last line in an outer block is a field or stray text.
    return neighbor(lines, inner - 1, 1) === end - 1 ? inner : end;
  }
  if (!/^["'[{]/.test(value) || isReadable(trials, value)) return at + 1;
  const indent = indentOf(lines[at]!);
  const end = runEnd(lines, at, (line) => indentOf(line) > indent || /^ *[\]}]/.test(line));
  const whole = [value, ...lines.slice(at + 1, end)].join('\n ');
  trials.affords(end - at);
  const isClosed = /["'\]}]$/.test(splitComment(lines[end - 1]!)[0]) && isReadable(trials, whole);
  return isClosed || /[[{,]$/.test(value) ? end : at + 1;
}

/** Splits a document into entries without a parser, so it may have any number of mistakes. */
export function readEntries(trials: Trials, lines: Lines): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = 0; at < lines.length && !trials.isExhausted; at++) {
    const line = lines[at]!;
    if (!hasContent(line) || /^---(?: |$)/.test(line)) continue;
    const keyed = keyReadings(line);
    const end = valueEnd(trials, lines, at, keyed.at(-1)!.value);
    const readings = end > at + 1 ? keyed : keyed.flatMap((one) => valueReadings(trials, one));
    const indent = indentOf(line);
    const hasBlock = indentOf(lines[neighbor(lines, at, 1)] ?? '') > indent;
    entries.push({ at, end, indent, hasBlock, readings });
    at = end - 1;
  }
  return entries;
}
