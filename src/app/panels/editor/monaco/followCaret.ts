import type * as monaco from 'monaco-editor/editor';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { finishTyping, moveCaret, typeInLine } from '../text/caret.ts';

/** A diagnostic that appeared at once could move the button that is being clicked. */
const BLUR_MS = 300;

/** Tells the diagnostics where the caret is, and which line is being typed. */
export function followCaret(editor: monaco.editor.IStandaloneCodeEditor): void {
  const lineOfCaret = (): number => editor.getPosition()?.lineNumber ?? 1;
  let before = editor.getValue();
  moveCaret(lineOfCaret());
  editor.onDidChangeModelContent(({ changes, isUndoing, isRedoing }) => {
    // By then the store has the new text, which is slow to read from a long model.
    queueMicrotask(() => (before = activeFile(useEditor.getState()).text));
    const isInserted = changes.some(
      ({ rangeOffset, text }) => rangeOffset === 0 && text.includes('\n'),
    );
    // Tab and Ctrl+/ change each line of a selection. Without one, Monaco has only trimmed an unused indentation.
    const isBlock = changes.length > 1 && editor.getSelection()?.isEmpty() === false;
    if (isInserted || isBlock || isUndoing || isRedoing || !editor.hasTextFocus())
      return finishTyping();
    const isWithinLine = changes.every(
      ({ range, text }) => range.startLineNumber === range.endLineNumber && !text.includes('\n'),
    );
    typeInLine(lineOfCaret(), isWithinLine ? before : editor.getValue(), isWithinLine);
  });
  editor.onDidPaste(({ range }) => range.startLineNumber === range.endLineNumber || finishTyping());
  editor.onDidChangeCursorPosition(() => moveCaret(lineOfCaret()));
  editor.onDidChangeModel(() => {
    before = editor.getValue();
    finishTyping();
    moveCaret(lineOfCaret());
  });
  editor.onDidBlurEditorText(() =>
    // Someone who looks a field up in another window has not finished.
    pageClock.after(BLUR_MS, () => editor.hasTextFocus() || !document.hasFocus() || finishTyping()),
  );
  editor.onDidDispose(finishTyping);
}
