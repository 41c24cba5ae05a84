import { isMap } from '../../go/json/jsonValue.ts';
import { editDocument, valueAt } from '../apply/editManifest.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { evenIndentation } from './evenIndentation.ts';
import type { Mistake } from './RepairSearch.ts';

/** Adds the selector that apps/v1 requires, and that the beta versions took from the template's labels. */
function withSelector(text: string, line: number): string {
  const doc = readManifest(text).findLast(({ startLine }) => startLine <= line);
  const matchLabels = valueAt(doc?.value, ['spec', 'template', 'metadata', 'labels']);
  if (!doc || valueAt(doc.value, ['spec', 'selector']) || !isMap(matchLabels)) return text;
  return editDocument(text, doc, [
    { op: 'set', path: ['spec', 'selector'], value: { matchLabels } },
  ]);
}

const INDENTATION_REPAIRS = new Set(['align', 'nest', 'margin']);

/**
 * Returns a manifest after the edit for one of its mistakes. All other lines stay as they are, except
 * that a repair of the indentation evens out its whole object.
 */
export function repairedText(
  text: string,
  { code, params, line, edit }: Pick<Mistake, 'code' | 'params' | 'line' | 'edit'>,
): string {
  if (!edit) return text;
  // The line ends are at the odd indexes.
  const parts = text.split(/(\r\n?|\n)/);
  const lines = edit.lines.join(parts[1] ?? '\n');
  const edited = parts.toSpliced(edit.at * 2, edit.count * 2 - 1, lines).join('');
  if (INDENTATION_REPAIRS.has(code)) return evenIndentation(edited, line);
  return code === 'apiVersion' && params['meant'] === 'apps/v1'
    ? withSelector(edited, line)
    : edited;
}
