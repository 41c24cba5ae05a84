import { BLOCK_SCALAR, lineParts } from '../../../../clients/kubectl/manifest/lineParts.ts';
import { hasContent, indentOf } from '../../../../clients/kubectl/repair/outline.ts';
import type { FieldPath } from '../../../../protocol/problems.ts';

/** A document, a key or an item of a list. Lines and columns count from 0. */
export interface YamlEntry {
  /** Without quotes. An item has `ITEM`, and a document ''. */
  readonly key: string;
  readonly line: number;
  readonly column: number;
  readonly parent: YamlEntry | undefined;
  readonly children: YamlEntry[];
  /** A scalar without quotes, or ''. */
  value: string;
  /** The bracket that encloses its children. */
  bracket?: string;
}

export const ITEM = '-';

const SEPARATOR = /^---(?:\s|$)/;
const BLOCK_HEADER = new RegExp(`^${BLOCK_SCALAR}$`);
const FLOW_TOKEN = /"(?:\\.|[^"\\])*"|'[^']*'|#.*|[{}[\],:]|(?:[^\s{}[\],:]|:(?=[^\s{}[\],]))+/g;

/** Deeper lines are left out, so that no text overflows the stack. */
const DEPTH_MAX = 100;

const unquote = (text: string): string => text.replace(/^(["'])(.*)\1$/, '$2');

function add(parent: YamlEntry, key: string, line: number, column: number): YamlEntry {
  const entry = { key, line, column, parent, children: [], value: '' };
  parent.children.push(entry);
  return entry;
}

/** Returns whether an entry begins in the same column as another of its parent, or is the only one. */
export function isAligned(entry: YamlEntry): boolean {
  const all = entry.parent!.children;
  return all.length === 1 || all.some((other) => other !== entry && other.column === entry.column);
}

class Scanner {
  readonly root: YamlEntry = {
    key: '',
    line: -1,
    column: -1,
    parent: undefined,
    children: [],
    value: '',
  };
  /** The innermost entry that can take indented lines. */
  #open = this.root;
  #blockScalar: YamlEntry | undefined;
  #brackets: YamlEntry[] = [];
  /** The entry that takes the next value inside brackets. */
  #waiting: YamlEntry | undefined;

  read(text: string, line: number): void {
    const indent = indentOf(text);
    if (!hasContent(text) || indent > 2 * DEPTH_MAX) return;
    if (this.#blockScalar && indent > this.#blockScalar.column) return;
    this.#blockScalar = undefined;
    const [outer] = this.#brackets;
    if (outer && (indent > outer.column || /^\s*[}\]]/.test(text)))
      return this.#flow(text, line, 0);
    this.#brackets = [];
    this.#block(`${text} `, line);
  }

  #place(key: string, line: number, column: number): YamlEntry {
    let parent = this.#open;
    // A list may begin in the column of its key.
    const holds = (entry: YamlEntry): boolean =>
      entry.column < column || (entry.column === column && key === ITEM && entry.key !== ITEM);
    while (!holds(parent)) parent = parent.parent!;
    return add(parent, key, line, column);
  }

  #block(text: string, line: number): void {
    const { lead, key, rest } = lineParts(text);
    if (lead.length > 2 * DEPTH_MAX) return;
    for (const { index } of lead.matchAll(/-/g)) this.#open = this.#place(ITEM, line, index);
    const value = rest
      .slice(key ? 1 : 0)
      .replace(/^\s*[&!]\S+/, '')
      .trim();
    const isFlow = /^[{[]/.test(value);
    if (!key && !isFlow && !lead.includes('-')) {
      // This is a key whose colon is missing.
      this.#open = this.#place(value, line, lead.length);
      return;
    }
    const entry = key ? this.#place(unquote(key.trim()), line, lead.length) : this.#open;
    // A misplaced line must not take the lines below it away from their parent.
    if (key && (!value || isAligned(entry))) this.#open = value ? entry.parent! : entry;
    if (BLOCK_HEADER.test(value)) this.#blockScalar = entry;
    this.#waiting = entry;
    if (isFlow) this.#flow(text, line, text.indexOf(value, lead.length + key.length));
    else entry.value = unquote(value);
  }

  #flow(text: string, line: number, from: number): void {
    for (const { 0: token, index } of text.slice(from).matchAll(FLOW_TOKEN)) {
      const inner = this.#brackets.at(-1);
      if (token === ':' || token.startsWith('#')) continue;
      if (/^[,}\]]$/.test(token)) {
        if (token !== ',') this.#brackets.pop();
        this.#waiting = undefined;
      } else if (!this.#waiting && inner?.bracket === '{') {
        this.#waiting = add(inner, unquote(token), line, from + index);
      } else {
        this.#waiting ??= inner && add(inner, ITEM, line, from + index);
        if (!this.#waiting || this.#brackets.length > DEPTH_MAX) return;
        this.#take(this.#waiting, token);
      }
    }
  }

  #take(entry: YamlEntry, token: string): void {
    if (token === '{' || token === '[') {
      entry.bracket = token;
      this.#brackets.push(entry);
      this.#waiting = undefined;
    } else entry.value = `${entry.value} ${unquote(token)}`.trim();
  }
}

/** Reads the document around a line by its indentation and brackets. Unlike a parser, it continues after a mistake. */
export function scanDocument(lines: readonly string[], line: number): YamlEntry {
  let at = line;
  while (at >= 0 && !SEPARATOR.test(lines[at]!)) at--;
  const scanner = new Scanner();
  for (at++; at < lines.length && !SEPARATOR.test(lines[at]!); at++) scanner.read(lines[at]!, at);
  return scanner.root;
}

/** Returns the first line, and each line that begins another document. */
export function documentStarts(lines: readonly string[]): readonly number[] {
  return [...lines.keys()].filter((at) => at === 0 || SEPARATOR.test(lines[at]!));
}

/** Reads every document of a text, or those that have a line in a range. */
export function scanDocuments(
  lines: readonly string[],
  from = 0,
  to = lines.length,
): readonly YamlEntry[] {
  const first = Math.max(from, 0);
  return documentStarts(lines.slice(first, to)).map((at) => scanDocument(lines, first + at));
}

/** Returns all entries inside one, in the order of the text. */
export function entriesBelow(entry: YamlEntry, found: YamlEntry[] = []): readonly YamlEntry[] {
  for (const child of entry.children) {
    found.push(child);
    entriesBelow(child, found);
  }
  return found;
}

/** Returns the entry at a path of keys and indexes. */
export function entryAt(entry: YamlEntry | undefined, ...path: FieldPath): YamlEntry | undefined {
  return path.reduce(
    (at, step) => at?.children.find(({ key }, index) => step === (key === ITEM ? index : key)),
    entry,
  );
}

/** Returns the scalar at a path of keys, or ''. */
export function scalarAt(entry: YamlEntry | undefined, ...keys: readonly string[]): string {
  return entryAt(entry, ...keys)?.value ?? '';
}

/** Returns the path to an entry in its document. */
export function entryPath(entry: YamlEntry): FieldPath {
  const { parent, key } = entry;
  return parent ? [...entryPath(parent), key === ITEM ? parent.children.indexOf(entry) : key] : [];
}

/** Returns the document of an entry. */
export function rootOf(entry: YamlEntry): YamlEntry {
  return entry.parent ? rootOf(entry.parent) : entry;
}

/** Returns data as entries, which are on no line. */
export function asEntry(data: unknown, key = '', parent?: YamlEntry): YamlEntry {
  const value = typeof data === 'string' || typeof data === 'number' ? String(data) : '';
  const entry: YamlEntry = { key, line: -1, column: -1, parent, children: [], value };
  for (const [name, inner] of Object.entries((typeof data === 'object' && data) || {}))
    entry.children.push(asEntry(inner, Array.isArray(data) ? ITEM : name, entry));
  return entry;
}

/** Returns the entries at some paths, through any lists. A text being written can have any shape. */
export function pick(
  entries: readonly YamlEntry[],
  ...paths: readonly string[]
): readonly YamlEntry[] {
  const step = (all: readonly YamlEntry[], key: string) =>
    all
      .flatMap((at) => entryAt(at, key) ?? [])
      .flatMap((found) => (found.children[0]?.key === ITEM ? found.children : found));
  return paths.flatMap((path) => path.split('.').reduce(step, entries));
}
