import { lineParts } from '../../../clients/kubectl/manifest/lineParts.ts';

/** A line of a manifest in an excerpt. */
export interface ExcerptLine {
  /** Its number in the file, from 1. */
  readonly line: number;
  /** Its text, without the indentation of the parents that are left out. */
  readonly text: string;
  /** It begins another part of the object than the line before it. */
  readonly isAfterGap: boolean;
}

/** Nearly every field is below these, so they say nothing about it. */
const WRAPPERS = new Set(['spec', 'template', 'jobTemplate']);

const keyColumn = (text: string): number => lineParts(text).lead.length;
const indentOf = (text: string): number => text.length - text.trimStart().length;
const isItem = (text: string): boolean => text.trimStart().startsWith('- ');
const isBlank = (text: string): boolean => /^\s*(?:#|$)/.test(text);
const isSeparator = (text: string): boolean => text.startsWith('---');

/** Returns the indexes of a line and of its parents, the outermost first. A list item is named by its first line. */
function pathTo(lines: readonly string[], index: number): readonly number[] {
  const path = [index];
  for (let at = index - 1; at >= 0 && keyColumn(lines[path[0]!]!) > 0; at--) {
    const [text, child] = [lines[at]!, lines[path[0]!]!];
    if (isBlank(text)) continue;
    const beginsItem = isItem(text) && !isItem(child) && keyColumn(text) === keyColumn(child);
    if (beginsItem || keyColumn(text) < keyColumn(child)) path.unshift(at);
  }
  return path;
}

function kindIndex(lines: readonly string[], index: number): number {
  const start = lines.slice(0, index).findLastIndex(isSeparator);
  const found = lines.findIndex(
    (text, at) => at > start && (text.startsWith('kind:') || isSeparator(text)),
  );
  return lines[found]?.startsWith('kind:') ? found : -1;
}

/** Returns a line, given by its number, below those of its parents that say where it is. */
export function withParents(text: string, line: number): readonly ExcerptLine[] {
  const lines = text.split('\n');
  const path = pathTo(lines, line - 1);
  const keys = path.map((at) => lineParts(lines[at]!).key);
  // `template` stays above `metadata`, to tell the Pods' labels from the workload's.
  const first = keys.findIndex(
    (key, at) => at === keys.length - 1 || !WRAPPERS.has(key) || keys[at + 1] === 'metadata',
  );
  const margin = indentOf(lines[path[first]!]!);
  return path
    .slice(first)
    .map((at) => ({ line: at + 1, text: lines[at]!.slice(margin), isAfterGap: false }));
}

/** Returns the lines of a file with these numbers, below their parents and the kind of their object. */
export function excerptOf(text: string, wanted: readonly number[]): readonly ExcerptLine[] {
  const lines = text.split('\n');
  const shown = new Map<number, string>();
  for (const line of wanted) {
    const kind = kindIndex(lines, line - 1);
    if (kind >= 0) shown.set(kind + 1, lines[kind]!);
    for (const each of withParents(text, line)) shown.set(each.line, each.text);
  }
  return [...shown]
    .sort(([a], [b]) => a - b)
    .map(([line, own], at) => ({
      line,
      text: own,
      isAfterGap: at > 0 && keyColumn(own) === 0 && !shown.has(line - 1),
    }));
}

/** Returns a line below its two nearest parents. */
export function nearestLines(text: string, line: number): readonly ExcerptLine[] {
  const nearest = withParents(text, line).slice(-3);
  const margin = indentOf(nearest[0]!.text);
  return nearest.map((each) => ({ ...each, text: each.text.slice(margin) }));
}
