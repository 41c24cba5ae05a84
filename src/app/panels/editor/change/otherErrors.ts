import { lineChanges } from '../../../../engine/shell/text/lineChanges.ts';
import type { EditorFile, Verdict } from '../../../base/stores/editorStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { objectIn } from './findObject.ts';

/** Returns the errors of a file that are not about the object `key`, at their lines in its new `text`. */
export function otherErrors(before: EditorFile, text: string, key: string): readonly Verdict[] {
  // An error without a column is about the whole Apply, and not about a document.
  const errors = (useEditor.getState().verdicts[before.id] ?? []).filter(
    ({ ok, column, rejected }) => !ok && column !== undefined && rejected !== key,
  );
  const doc = objectIn(text, key)?.doc;
  if (errors.length === 0 || !doc) return errors;
  const changes = lineChanges(before.text.split('\n'), text.split('\n'));
  const end = doc.startLine + doc.text.trimEnd().split('\n').length;
  return errors.flatMap((error): readonly Verdict[] => {
    const { rejected, recreate } = error;
    // Its line was counted in an older text, and the user may have fixed it since.
    if (error.text !== undefined && error.text !== before.text) return [error];
    const above = changes.findLast(({ a2 }) => a2 < error.line);
    const line = error.line + (above ? above.b2 - above.a2 : 0);
    // The fixed document may have been unreadable, or have had another name.
    const isNamed = rejected !== undefined && objectIn(text, rejected) !== undefined;
    if (!isNamed && line >= doc.startLine && line < end) return [];
    if (recreate?.text !== before.text) return [{ ...error, line, text }];
    return [{ ...error, line, text, recreate: { ...recreate, text } }];
  });
}
