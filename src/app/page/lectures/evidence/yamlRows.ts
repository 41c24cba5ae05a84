import { LINES_MAX } from '../../../../course/lessons/lecture/evidence.ts';
import { lineParts } from '../../../../clients/kubectl/manifest/lineParts.ts';
import type { ChangedLine } from './changedLines.ts';
import type { Row } from './Evidence.ts';

/** Paths that the heading repeats, or that say nothing about an object's purpose. */
const FORMAL =
  /^(?:apiVersion|kind|status|metadata(?:$|\.name))|template\.metadata|^spec\.selector\.matchLabels/;
const FORMAL_LINE =
  /^\s*(?:(?:resources|strategy): \{\}|dnsPolicy: ClusterFirst$|selector: \{ ?matchLabels)/;
/** Paths that almost every workload has. They are shown only if there is room left. */
const ORDINARY = /^metadata\.labels|^spec\.replicas|\.containers\.(?:name|image|ports)/;

const isBlank = (text: string): boolean => /^\s*(?:#|$)/.test(text);

/** The first line of a list's item counts as the parent of the others, since it usually has the name. */
function depthOf(text: string): number {
  const indent = text.search(/\S/);
  return text.startsWith('- ', indent) ? indent + 1 : indent;
}

/** Returns for each line the indexes of the lines that it is nested in. */
function parentsOf(lines: readonly ChangedLine[]): readonly (readonly number[])[] {
  let [old, present]: [number[], number[]] = [[], []];
  return lines.map(({ text, kind }, index) => {
    if (isBlank(text)) return [];
    const outer = (open: number[]) => open.filter((i) => depthOf(lines[i]!.text) < depthOf(text));
    if (kind !== 'added') old = [...outer(old), index];
    if (kind !== 'removed') present = [...outer(present), index];
    return (kind === 'removed' ? old : present).slice(0, -1);
  });
}

/** Returns how much a line with a value says about its object: 0 for nothing, up to 2. */
function weightOf(text: string, parents: readonly string[]): number {
  const { key, rest } = lineParts(text);
  if (isBlank(text) || [':', '---'].includes(rest.trim())) return 0;
  const keys = parents.map(lineParts).filter((parent) => parent.rest.trim() === ':');
  const path = [...keys.map((parent) => parent.key), key].join('.');
  if (FORMAL.test(path) || FORMAL_LINE.test(text)) return 0;
  return ORDINARY.test(path) ? 1 : 2;
}

/** Returns the weights of all lines. A change weighs 3. */
function weightsOf(lines: readonly ChangedLine[]): readonly number[] {
  const parents = parentsOf(lines);
  const isChange = ({ kind, text }: ChangedLine): boolean => kind !== 'same' && !isBlank(text);
  const hasNews = lines.some((line) => line.isNew || isChange(line));
  return lines.map((line, i) => {
    if (isChange(line)) return 3;
    if (hasNews && !line.isNew) return 0;
    return weightOf(
      line.text,
      parents[i]!.map((parent) => lines[parent]!.text),
    );
  });
}

/** Returns the numbers of the lines that are shown unless the step chooses others: the changes, then the telling lines of new objects. */
export function tellingLines(lines: readonly ChangedLine[]): readonly number[] {
  const [parents, weights] = [parentsOf(lines), weightsOf(lines)];
  const ranked = [...lines.keys()]
    .filter((i) => weights[i]! > 0)
    .sort((a, b) => weights[b]! - weights[a]!);
  const rows = new Set<number | string>();
  const chosen: number[] = [];
  for (const i of ranked) {
    for (const row of [lines[i]!.object, ...parents[i]!, i]) rows.add(row);
    if (rows.size > LINES_MAX && chosen.length > 0) break;
    chosen.push(i + 1);
  }
  // A Namespace has nothing but its name.
  if (chosen.length === 0) return lines.slice(0, LINES_MAX).map((_, i) => i + 1);
  return chosen.sort((a, b) => a - b);
}

/**
 * Returns the text for a parent line. If a list's item begins with `- env:` and the next line on the
 * card is its `image`, the item is named instead, because the image would seem to be part of `env`.
 */
function parentText(text: string, children: readonly string[], next: string): string {
  const { lead, rest } = lineParts(text);
  if (!lead.includes('-') || rest.trim() !== ':' || depthOf(next) > lead.length) return text;
  return lead + (children.find((child) => lineParts(child).key === 'name')?.trim() ?? '…');
}

/** Returns the lines with these numbers, below their parent keys and the names of their objects. */
export function yamlRows(
  lines: readonly ChangedLine[],
  numbers = tellingLines(lines),
): readonly Row[] {
  const parents = parentsOf(lines);
  const shown = new Set(numbers.flatMap((number) => [...(parents[number - 1] ?? []), number - 1]));
  const rows: Row[] = [];
  let heading = '';
  for (const [i, { kind, text, object }] of lines.entries()) {
    if (object === '') continue;
    if (!shown.has(i)) {
      if (object === heading && !isBlank(text)) rows.push({ ...rows.pop()!, isCut: true });
      continue;
    }
    if (object !== heading)
      rows.push({ kind: 'heading', text: object, isCut: lines[i - 1]?.object === object });
    heading = object;
    if (kind !== 'same' || numbers.includes(i + 1)) {
      rows.push({ kind, text });
      continue;
    }
    const fields = lines.filter(
      (line, n) =>
        !shown.has(n) && parents[n]!.at(-1) === i && depthOf(line.text) === depthOf(text) + 1,
    );
    const next = lines.find((_, n) => n > i && shown.has(n))!;
    rows.push({
      kind: 'parent',
      text: parentText(
        text,
        fields.map((line) => line.text),
        next.text,
      ),
    });
  }
  // Without the mark, the excerpt of a new object would pass for a complete manifest.
  const isPartial = weightsOf(lines).some(
    (weight, i) =>
      !shown.has(i) &&
      (weight > 1 || (rows.length > 0 && lines[i]!.isNew && !isBlank(lines[i]!.text))),
  );
  return isPartial ? [...rows, { kind: 'gap', text: '…' }] : rows;
}
