import {
  blockEnd,
  indentOf,
  isItem,
  keyColumn,
  keyIn,
  neighbor,
} from '../../../../clients/kubectl/repair/outline.ts';
import { LEVEL } from './indentRules.ts';
import { canHold, type Fit, levelFit, type LineStart } from './levelFit.ts';
import { entryFor } from './outdent.ts';
import { ITEM, rootOf, scalarAt, type YamlEntry } from './scanYaml.ts';

type Lines = readonly string[];

const isAllowed = (fit: Fit): boolean => fit === 'known' || fit === 'possible';

const textOf = ({ keys }: LineStart): string =>
  keys.map((key) => (key === ITEM ? '- ' : `${key}:`)).join('');

/** Returns the document, key or item to which a line would belong in a column. */
function levelAt(lines: Lines, start: LineStart, column: number): YamlEntry | undefined {
  return entryFor(lines, start.line, column, textOf(start))?.parent;
}

/** Returns whether a line can move into a level without taking the lines below it away from their parent. */
function keepsLinesBelow(lines: Lines, start: LineStart, level: YamlEntry, to: number): boolean {
  const { line, keys } = start;
  if (blockEnd(lines.with(line, ' '.repeat(to) + textOf(start)), line) === line + 1) return true;
  const next = lines[neighbor(lines, line, 1)]!;
  return keys[0] !== ITEM && canHold(level, keys[0]!, isItem(next) ? ITEM : (keyIn(next) ?? ''));
}

/** Returns whether a line more likely belongs to its level than to the margin, where it also fits. */
function isExpectedIn(level: YamlEntry, start: LineStart, fitAtMargin: Fit): boolean {
  const isFirst = level.children[0]!.line === start.line;
  if (isFirst && levelFit(level, start) === 'known') return true;
  if (fitAtMargin === 'known' || !level.parent) return false;
  // Outside of manifests, keys are often empty, like the volumes of Compose.
  const isManifest = scalarAt(rootOf(level), 'kind') !== '';
  return (isFirst && isManifest) || canHold(level.parent, level.key, start.keys[0]!);
}

/** Returns whether a line can begin at the margin instead of in its column. */
export function fitsMargin(lines: Lines, start: LineStart, column: number): boolean {
  const [margin, level] = [0, column].map((at) => levelAt(lines, start, at));
  if (!margin || level?.bracket || margin.children.some((other) => other.column > 0)) return false;
  const fit = levelFit(margin, start);
  // A list at the margin is still in its key.
  const isOtherLevel = level && level.line !== margin.line;
  if (!isAllowed(fit) || (isOtherLevel && isExpectedIn(level, start, fit))) return false;
  return keepsLinesBelow(lines, start, margin, 0);
}

/** Returns the column of the nearest level that takes a line, if it can only belong further out. */
export function columnFurtherOut(lines: Lines, start: LineStart, column: number): number {
  const own = levelAt(lines, start, column);
  if (!own || own.bracket) return column;
  const fit = levelFit(own, start);
  if (isAllowed(fit)) return column;
  const levels: YamlEntry[] = [];
  for (let level = own.parent; level; level = level.parent) levels.push(level);
  // A mistyped key fits nowhere, so only YAML's own rules send a line to an unknown level.
  const outer =
    levels.find((level) => levelFit(level, start) === 'known') ??
    levels.find((level) => fit === 'invalid' && levelFit(level, start) === 'possible');
  const to = outer?.children[0]!.column ?? column;
  return outer && to < column && keepsLinesBelow(lines, start, outer, to) ? to : column;
}

/**
 * Returns the items above a line that continues the last of them only if they begin at the margin.
 * They are all that a top-level key has so far.
 */
export function itemsOfMargin(lines: Lines, { line, keys }: LineStart): readonly number[] {
  const [column, last = ''] = [indentOf(lines[line]!), lines[line - 1]];
  const [isDash, opensBlock] = [keys[0] === ITEM, last.endsWith(':')];
  const wanted = keyColumn(last) + (opensBlock && !isDash ? LEVEL : 0) - indentOf(last);
  if (indentOf(last) !== LEVEL || column !== wanted || (isDash && !opensBlock)) return [];
  const items: number[] = [];
  for (let at = line - 1; lines[at]?.startsWith('  - '); at--) items.push(at);
  return /^\S+:(?: +#.*)?$/.test(lines[line - 1 - items.length] ?? '') ? items : [];
}
