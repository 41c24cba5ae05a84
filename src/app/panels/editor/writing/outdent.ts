import { entriesBelow, scanDocument } from './scanYaml.ts';

/** Returns the entry that a line with another text would begin. Inside a block scalar there is none. */
export function entryFor(lines: readonly string[], line: number, column: number, text = 'key:') {
  const root = scanDocument(lines.with(line, ' '.repeat(column) + text), line);
  return entriesBelow(root).find((entry) => entry.line === line);
}

/** Returns the column of the level that Backspace goes back to from the indentation of a line. */
export function outerColumn(
  lines: readonly string[],
  line: number,
  column: number,
): number | undefined {
  const parent = entryFor(lines, line, column)?.parent;
  if (!parent || parent.bracket) return undefined;
  const sibling = parent.children[0]!.column;
  return sibling < column ? sibling : Math.max(parent.column, 0);
}
