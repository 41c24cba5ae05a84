import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { hasContent, indentOf, keyColumn, keyIn, splitComment, unevenSteps } from './outline.ts';

const STEP = 2;

/** Returns lines in which each block is indented by one step. A list in the column of its key stays there. */
function evened(lines: readonly string[]): readonly string[] {
  /** The columns in which the open blocks begin, with the distance that each moves. */
  const open = [{ column: -STEP, by: 0 }];
  let opensBlock = true;
  return lines.map((line) => {
    const column = indentOf(line);
    if (column === line.length) return line;
    const outer = open.findLast((block) => block.column <= column)!;
    const isFirst = opensBlock && column > outer.column && outer === open.at(-1);
    const by = isFirst ? outer.column + outer.by + STEP - column : outer.by;
    // Any other line is a comment, or continues a value, and moves with its block.
    if (hasContent(line) && (isFirst || column === outer.column)) {
      open.splice(open.indexOf(outer) + 1, Infinity, { column, by });
      if (keyIn(line) !== undefined) open.push({ column: keyColumn(line), by });
      opensBlock = /(?::|^ *-)$/.test(splitComment(line)[0]);
    }
    return ' '.repeat(Math.max(column + by, 0)) + line.slice(column);
  });
}

/** Returns a manifest in which the object at a line is indented evenly, if it can be read and no value changes. */
export function evenIndentation(text: string, line: number): string {
  const document = readManifest(text).findLast(({ startLine }) => startLine <= line);
  if (!document || document.mistake) return text;
  const own = document.text.split('\n');
  if (unevenSteps(own) === 0) return text;
  const even = evened(own);
  if (!equalJson(readManifest(even.join('\n'))[0]?.value, document.value)) return text;
  let at = 1 - document.startLine;
  return text.replace(/([^\r\n]*)(\r\n?|\n|$)/g, (whole, old: string, end: string) =>
    own[at++] === old ? even[at - 1]! + end : whole,
  );
}
