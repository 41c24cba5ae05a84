import { flushSync } from 'react-dom';
import { openFile, revealLine, showEditor } from '../../../base/stores/editorStore.ts';
import { openDraft } from '../draft/openDraft.ts';
import { can } from '../../../base/stores/permissions.ts';

/** Opens a blank file beside its draft, and puts the caret in it. */
export function writeOwn(): void {
  openFile('new', '', { isAutoNamed: true });
  if (can('draft')) openDraft();
  flushSync(showEditor);
  revealLine(1);
}
