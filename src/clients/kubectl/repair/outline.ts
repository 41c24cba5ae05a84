import { lineParts, YAML_KEY, YAML_LEAD } from '../manifest/lineParts.ts';

type Lines = readonly string[];

/** YAML also reads `name:: a` and `image nginx: 1` as keys, but those need a repair. */
const USUAL_KEY = /^(?:[\w./ㄱ-ㅣ가-힣-]+$|["'])/;

/** Returns the number of spaces before a line's text. In a block scalar, a tab or any other blank is text. */
export function indentOf(line: string): number {
  return line.search(/[^ ]|$/);
}

/** Returns the column after a line's indentation and list markers. */
export function keyColumn(line: string): number {
  return YAML_LEAD.exec(line)![0].length;
}

/** Returns whether a line begins a list item. */
export function isItem(line: string): boolean {
  return /^ *-(?: |$)/.test(line);
}

/** Returns whether a line is neither blank nor a comment. */
export function hasContent(line: string): boolean {
  return /^\s*[^\s#]/.test(line);
}

/** Returns the key with which a line begins. */
export function keyIn(line: string): string | undefined {
  const key = YAML_KEY.exec(line.slice(keyColumn(line)))?.[0].slice(0, -1);
  return key && USUAL_KEY.test(key) ? key : undefined;
}

/** Splits a line before its comment and trailing spaces. */
export function splitComment(line: string): readonly [string, string] {
  const code = line.slice(0, line.length - lineParts(line).comment.length).trimEnd();
  return [code, line.slice(code.length)];
}

/** Returns the word by which a sentence refers to a line. */
export function lineLabel(line: string): string {
  return keyIn(line) ?? splitComment(line)[0].slice(keyColumn(line));
}

/** Returns the index of the nearest line with content in a direction, or -1. */
export function neighbor(lines: Lines, at: number, step: 1 | -1): number {
  if (at < 0) return -1;
  for (let i = at + step; i >= 0 && i < lines.length; i += step)
    if (hasContent(lines[i]!)) return i;
  return -1;
}

/** A list may begin in the column of its key, and is still below it. */
function depthOf(line: string): number {
  return indentOf(line) + (isItem(line) ? 0.5 : 0);
}

/** Returns the line before this one and the lines that contain it, from the inside out. */
export function openLines(lines: Lines, at: number): readonly number[] {
  const open: number[] = [];
  let depth = Infinity;
  for (let i = neighbor(lines, at, -1); i >= 0 && depth > 0; i = neighbor(lines, i, -1)) {
    if (depthOf(lines[i]!) >= depth) continue;
    depth = depthOf(lines[i]!);
    open.push(i);
  }
  return open;
}

/** Returns a line, two lines on each side of it, and those that contain it. */
export function linesNear(lines: Lines, at: number): readonly number[] {
  const [previous, next] = [neighbor(lines, at, -1), neighbor(lines, at, 1)];
  const around = [at, previous, next, neighbor(lines, previous, -1), neighbor(lines, next, 1)];
  return [...new Set([...around, ...openLines(lines, at)])].filter((i) => i in lines);
}

/** Returns the index after a line and what it contains. */
export function blockEnd(lines: Lines, at: number): number {
  const least = depthOf(lines[at]!) + 0.5;
  let last = at;
  for (let i = at; i >= 0 && (i === at || depthOf(lines[i]!) >= least); i = neighbor(lines, i, 1))
    last = i;
  return last + 1;
}

/** Moves lines to the right, or to the left. */
export function shifted(lines: Lines, by: number): Lines {
  return lines.map((line) =>
    line === '' ? line : ' '.repeat(Math.max(0, indentOf(line) + by)) + line.slice(indentOf(line)),
  );
}

/** Counts the blocks that are not indented by the document's usual step. */
export function unevenSteps(lines: Lines): number {
  const content = lines.filter(hasContent);
  const steps = content.slice(1).flatMap((line, i) => {
    const step = indentOf(line) - keyColumn(content[i]!);
    return splitComment(content[i]!)[0].endsWith(':') && (step > 0 || !isItem(line)) ? step : [];
  });
  const others = (usual: number): number => steps.filter((step) => step !== usual).length;
  return Math.min(others(2), others(4)) + indentOf(content[0] ?? '');
}
