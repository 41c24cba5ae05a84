import { isolateHistory } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { EditorState, Prec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { getCM } from '@replit/codemirror-vim';

/** CodeMirror joins a change of this kind to the one before. */
const JOINED = 'input.type.compose';

/** Makes a command of Vim with all the text that is typed for it one step of `u`. */
export function undoByCommand(): Extension {
  let hasChanged = false;
  const keydown = (_: Event, view: EditorView): void => {
    if (!getCM(view)?.state.vim?.insertMode) hasChanged = false;
  };
  const group = EditorState.transactionFilter.of((tr) => {
    if (!tr.docChanged || tr.isUserEvent('undo') || tr.isUserEvent('redo')) return tr;
    const { changes, selection, effects, scrollIntoView } = tr;
    const mark = hasChanged ? { userEvent: JOINED } : { annotations: isolateHistory.of('before') };
    hasChanged = true;
    return { changes, effects, scrollIntoView, ...(selection && { selection }), ...mark };
  });
  return [Prec.highest(EditorView.domEventObservers({ keydown })), group];
}
