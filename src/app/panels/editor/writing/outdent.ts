import { entriesBelow, scanDocument } from './scanYaml.ts';

/** Returns the entry that a key at a place would be. Inside a block scalar there is none. */
function keyAt(lines: readonly string[], line: number, column: number) {
  const above = [...lines.slice(0, line), `${' '.repeat(column)}key:`];
  return entriesBelow(scanDocument(above, line)).find((entry) => entry.line === line);
}

/** Returns the column of the level that Backspace goes back to from the indentation of a line. */
export function outerColumn(
  lines: readonly string[],
  line: number,
  column: number,
): number | undefined {
  const parent = keyAt(lines, line, column)?.parent;
  if (!parent || parent.bracket) return undefined;
  const sibling = parent.children[0]!.column;
  return sibling < column ? sibling : Math.max(parent.column, 0);
}

/** Returns whether a line is a `---` that belongs at the margin. In a block scalar it is text. */
export function isIndentedSeparator(lines: readonly string[], line: number): boolean {
  const text = lines[line]!;
  return /^ +---$/.test(text) && keyAt(lines, line, text.indexOf('-')) !== undefined;
}
