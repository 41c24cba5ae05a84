import { editDocument } from '../apply/editManifest.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { evenIndentation } from './evenIndentation.ts';
import { selectorEdits } from './fieldRepairs.ts';
import type { Mistake } from './RepairSearch.ts';

function withSelector(text: string, line: number): string {
  const doc = readManifest(text).findLast(({ startLine }) => startLine <= line);
  const edits = selectorEdits(doc?.value);
  return edits.length > 0 ? editDocument(text, doc!, edits) : text;
}

const INDENTATION_REPAIRS = new Set(['align', 'nest', 'margin', 'reindent']);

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
  const replaced = edit.count * 2 - (edit.lines.length > 0 ? 1 : 0);
  const edited = parts.toSpliced(edit.at * 2, replaced, lines).join('');
  if (INDENTATION_REPAIRS.has(code)) return evenIndentation(edited, line);
  return code === 'apiVersion' && params['meant'] === 'apps/v1'
    ? withSelector(edited, line)
    : edited;
}
