import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { setText, useEditor } from '../../../base/stores/editorStore.ts';
import { applyFix } from '../applyFix.ts';

/** Writes a corrected text into its file. If the wrong one was applied, the correction is too. */
export function takeFix({ id, name }: EditorFile, fixed: string): void {
  if (useEditor.getState().verdicts[id]) void applyFix(name, fixed);
  else setText(id, fixed);
}
