import { indentOf } from '../../../../clients/kubectl/repair/outline.ts';
import { indentAfter, LEVEL } from './indentRules.ts';
import type { LineStart } from './levelFit.ts';
import { entryFor } from './outdent.ts';
import { columnFurtherOut, fitsMargin, itemsOfMargin } from './placeLine.ts';
import { ITEM } from './scanYaml.ts';

type Lines = readonly string[];

/** A line that moves towards the margin. Lines and columns count from 0. */
export interface LineMove {
  readonly line: number;
  readonly from: number;
  readonly to: number;
}

/** A line that has only a dash and its space, a key and its colon, or both. */
const LINE_START = /^ +(?:(- )|(- )?([\w./-]+): ?)$/;

/** A line that has only `---`, or the first character of a comment or of the end of brackets. */
const MARK = /^ +(?:---|[#}\]])$/;

/** Someone who typed the spaces of this many lines in a row types them all. */
const HABIT_LINES = 3;

function lineStart(text: string, line: number, opensBlock: boolean): LineStart | undefined {
  const [whole, dash, dashBeforeKey, key] = LINE_START.exec(text) ?? [];
  const keys = [...((dash ?? dashBeforeKey) ? [ITEM] : []), ...(key ? [key] : [])];
  return whole ? { line, keys, opensBlock } : undefined;
}

/** Returns a line's spaces and first word, which a correction further right leaves as they are. */
const beginningOf = (text: string): string => /^ *\S*/.exec(text)![0];

const lastAbove = (lines: Lines, line: number, pattern: RegExp): number =>
  lines.findLastIndex((text, at) => at < line && pattern.test(text));

/** Returns the indented lines of a document above one of its lines. */
function indentedAbove(lines: Lines, line: number): readonly number[] {
  const start = lastAbove(lines, line, /^---/);
  return [...lines.keys()].filter((at) => at > start && at < line && /^ +\S/.test(lines[at]!));
}

/**
 * Lets people type YAML with the editor's indentation, or with every space, as from a book.
 * The two ways send the same keys for a line without spaces, so it remembers which lines had them.
 */
export class Indenter {
  /** The line whose spaces the user is typing, or has typed since the last Enter. */
  #spacedLine = -1;
  /** The finished lines whose spaces were typed, with their beginnings: another text has the same numbers. */
  readonly #spaced = new Map<number, string>();
  /** Where the last Enter has put the caret. */
  #fresh = { line: -1, column: 0 };
  /** The line whose key was just typed. */
  #keyLine = -1;

  /** Returns the lines to move before a text is typed at the caret. Enter is `\n`. */
  beforeKey(lines: Lines, line: number, column: number, text: string): readonly LineMove[] {
    const before = lines[line]!;
    const endsKeyLine = text === '\n' && this.#keyLine === line;
    this.#keyLine = -1;
    const moves = column < before.length ? [] : this.#movesFor(lines, line, text, endsKeyLine);
    if (text === '\n') this.#endLine(line, before.slice(0, column));
    return moves;
  }

  #endLine(line: number, text: string): void {
    if (this.#spacedLine === line) this.#spaced.set(line, beginningOf(text));
    this.#spaced.delete(line + 1);
    this.#spacedLine = -1;
    this.#fresh = { line: line + 1, column: indentAfter(text) };
  }

  #isSpaced(lines: Lines, line: number): boolean {
    return this.#spacedLine === line || this.#spaced.get(line) === beginningOf(lines[line]!);
  }

  #movesFor(lines: Lines, line: number, text: string, endsKeyLine: boolean): readonly LineMove[] {
    const before = lines[line]!;
    if (text.startsWith(' ') && before.trim() === '') return this.#beforeSpace(lines, line);
    const typed = endsKeyLine ? before : before + text;
    const start = lineStart(typed, line, endsKeyLine);
    if (start && !endsKeyLine && typed.includes(':')) this.#keyLine = line;
    // An item such as `- env:prod` has no key.
    if (start && start.keys.length > 1 && text.endsWith(':')) return [];
    if (start && this.#isSpaced(lines, line)) return this.#listToMargin(lines, start);
    const from = indentOf(before);
    const to = start ? this.#columnFor(lines, start) : this.#columnForMark(lines, line, typed);
    return to < from ? [{ line, from, to }] : [];
  }

  /** The first space on a freshly indented line replaces the editor's own. */
  #beforeSpace(lines: Lines, line: number): readonly LineMove[] {
    if (this.#spacedLine === line) return [];
    this.#spacedLine = line;
    const from = lines[line]!.length;
    return from > 0 && from === this.#freshColumn(lines, line) ? [{ line, from, to: 0 }] : [];
  }

  /** Returns where Enter has put the caret. Tab, Backspace and spaces lead elsewhere. */
  #freshColumn(lines: Lines, line: number): number {
    const above = lines[line - 1] ?? '';
    // A line that stayed empty has lost the spaces that Enter copied.
    return above === '' && this.#fresh.line === line ? this.#fresh.column : indentAfter(above);
  }

  /** Returns whether a line has no spaces although its writer types them, which means the margin. */
  #meansMargin(lines: Lines, line: number): boolean {
    const column = indentOf(lines[line]!);
    if (this.#isSpaced(lines, line) || column !== this.#freshColumn(lines, line)) return false;
    const recent = indentedAbove(lines, line).slice(-HABIT_LINES);
    if (recent.length === 0 || !recent.every((at) => this.#isSpaced(lines, at))) return false;
    // Only the spaces of a block scalar's own lines show how it is being typed.
    const isInBlockScalar = (at: number) => !entryFor(lines, at, indentOf(lines[at]!));
    return !isInBlockScalar(line) || isInBlockScalar(lastAbove(lines, line, /\S/));
  }

  #columnFor(lines: Lines, start: LineStart): number {
    const column = indentOf(lines[start.line]!);
    if (column > this.#freshColumn(lines, start.line)) return column;
    const isAtMargin = this.#meansMargin(lines, start.line) && fitsMargin(lines, start, column);
    return isAtMargin ? 0 : columnFurtherOut(lines, start, column);
  }

  #columnForMark(lines: Lines, line: number, typed: string): number {
    const column = indentOf(lines[line]!);
    if (!MARK.test(typed)) return column;
    const isSeparator = typed.endsWith('---') && entryFor(lines, line, column) !== undefined;
    return isSeparator || this.#meansMargin(lines, line) ? 0 : column;
  }

  /** If a text begins with a list, only its first line with spaces shows that the list is at the margin. */
  #listToMargin(lines: Lines, start: LineStart): readonly LineMove[] {
    const items = itemsOfMargin(lines, start);
    if (items.some((line) => this.#isSpaced(lines, line))) return [];
    return items.map((line) => ({ line, from: LEVEL, to: 0 }));
  }
}

/** All editors share it, so that a line goes on in Monaco as it began in the plain field. */
export const indenter = new Indenter();
