import type { TextError } from '../../errors/manifestAdvice.ts';
import { BLOCK_SCALAR, YAML_KEY } from '../manifest/lineParts.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { hasContent, indentOf, keyIn, neighbor, splitComment } from './outline.ts';
import { closedValues, LINE_MAX, withKey } from './punctuation.ts';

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
function isReadable(value: string): boolean {
  const isPlain = !/^["'[{@`%]|^\*\W|^\*$|: /.test(value);
  return isPlain || !readManifest(`a: ${value}`)[0]!.mistake;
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
  return readings.flatMap((one) => {
    const keyed = withKey(one.text);
    return keyed ? [one, withChange(one, keyed, keyed.text)] : one;
  });
}

function withChange(reading: LineReading, { code, params }: TextError, text: string): LineReading {
  return lineReading({ ...reading, changes: [...reading.changes, { code, params }] }, text);
}

/** Replaces a reading whose value YAML cannot read by those that close or quote it. */
function valueReadings(reading: LineReading): readonly LineReading[] {
  const { text, value } = reading;
  if (text.length > LINE_MAX || isReadable(value)) return [reading];
  const closed = [...closedValues(value)].filter((one) => isReadable(one.text));
  const head = text.slice(0, -value.length);
  return closed.length > 0
    ? closed.map((one) => withChange(reading, one, head + one.text))
    : [reading];
}

/** Returns the index after the lines with text that follow a line and pass a test. */
function runEnd(lines: Lines, at: number, continues: (line: string) => boolean): number {
  let last = at;
  for (let i = at + 1; i < lines.length; i++) {
    if (lines[i]!.trim() === '') continue;
    if (!continues(lines[i]!)) break;
    last = i;
  }
  return last + 1;
}

/** Returns the index after the lines of a value. The indentation of its key may be wrong. */
function valueEnd(lines: Lines, at: number, value: string): number {
  const indent = indentOf(lines[at]!);
  if (LITERAL.test(value)) {
    const first = lines[neighbor(lines, at, 1)] ?? '';
    const least = indentOf(first) > indent ? indentOf(first) : Infinity;
    return runEnd(lines, at, (line) => indentOf(line) >= least || keyIn(line) === undefined);
  }
  if (!/^["'[{]/.test(value) || isReadable(value)) return at + 1;
  const end = runEnd(lines, at, (line) => indentOf(line) > indent || /^ *[\]}]/.test(line));
  const whole = [value, ...lines.slice(at + 1, end)].join('\n ');
  const isClosed = /["'\]}]$/.test(splitComment(lines[end - 1]!)[0]) && isReadable(whole);
  return isClosed || /[[{,]$/.test(value) ? end : at + 1;
}

/** Splits a document into entries without a parser, so it may have any number of mistakes. */
export function readEntries(lines: Lines): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!;
    if (!hasContent(line) || /^---(?: |$)/.test(line)) continue;
    const keyed = keyReadings(line);
    const end = valueEnd(lines, at, keyed.at(-1)!.value);
    const readings = end > at + 1 ? keyed : keyed.flatMap(valueReadings);
    const indent = indentOf(line);
    const hasBlock = indentOf(lines[neighbor(lines, at, 1)] ?? '') > indent;
    entries.push({ at, end, indent, hasBlock, readings });
    at = end - 1;
  }
  return entries;
}
