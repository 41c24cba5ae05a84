import { textWidth } from '../../../base/kit/textWidth.ts';
import type { Row } from './Evidence.ts';

const GUTTER = 2;

/** Returns the number of monospaced characters that are as wide as a text. */
export const lengthOf = (text: string): number => textWidth(text, 2, 'mono');

/** Groups columns so that each group fits. All groups begin with the first column, which has the names. */
function groupsOf(widths: readonly number[], room: number): readonly (readonly number[])[] {
  const groups = [[0]];
  for (let column = 1; column < widths.length; column++) {
    const group = groups.at(-1)!;
    const width = group.reduce((sum, i) => sum + widths[i]! + GUTTER, widths[column]!);
    // A message that is too long for any group may as well wrap where it is.
    const fitsAlone = widths[0]! + GUTTER + widths[column]! <= room;
    if (width > room && group.length > 1 && fitsAlone) groups.push([0, column]);
    else group.push(column);
  }
  return groups;
}

function alignTable(rows: readonly Row[], room: number): readonly Row[] {
  const widths = rows[0]!.cells!.map((_, i) =>
    Math.max(...rows.map(({ cells }) => lengthOf(cells?.[i] ?? ''))),
  );
  const fitsWith = (gap: number) => widths.reduce((sum, width) => sum + gap + width) <= room;
  // Close columns are easier to read than a table in two parts.
  const gutter = !fitsWith(GUTTER) && fitsWith(1) ? 1 : GUTTER;
  const padded = (cell: string, i: number) =>
    cell + ' '.repeat(widths[i]! - lengthOf(cell) + gutter);
  return (fitsWith(1) ? [[...widths.keys()]] : groupsOf(widths, room)).flatMap((group) =>
    rows.map((row) => {
      const { cells } = row;
      return cells
        ? {
            ...row,
            text: group
              .map((i) => padded(cells[i]!, i))
              .join('')
              .trimEnd(),
          }
        : row;
    }),
  );
}

/** Writes tables with narrow gutters. One that is wider than `room` characters continues below itself. */
export function alignTables(rows: readonly Row[], room: number): readonly Row[] {
  const aligned: Row[] = [];
  for (let start = 0; start < rows.length;) {
    const { table } = rows[start]!;
    const end = table === undefined ? start : rows.findLastIndex((row) => row.table === table);
    const part = rows.slice(start, end + 1);
    aligned.push(...(table === undefined ? part : alignTable(part, room)));
    start = end + 1;
  }
  return aligned;
}
