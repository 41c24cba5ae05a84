import type * as monaco from 'monaco-editor/editor';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { setTypedLine, useTypedLine } from '../diagnostics/typedLine.ts';

/** A note that appeared at once could move the button that is being clicked. */
const BLUR_MS = 300;

/** Tells the notes which line is being typed, until the caret leaves it or the file is applied. */
export function followTypedLine(editor: monaco.editor.IStandaloneCodeEditor): void {
  let settled = editor.getValue();
  const finish = (): void => {
    settled = editor.getValue();
    setTypedLine(undefined);
  };
  editor.onDidChangeModelContent(({ changes, isUndoing, isRedoing }) => {
    const isTyped = changes.length > 0 && changes.every(({ text }) => !text.trim().includes('\n'));
    if (!isTyped || isUndoing || isRedoing || !editor.hasTextFocus()) return finish();
    const { range, text } = changes[0]!;
    const line = range.startLineNumber + text.split('\n').length - 1;
    const earlier = useTypedLine.getState()?.line ?? line;
    const isInLine = [range.startLineNumber, range.endLineNumber, earlier].every((n) => n === line);
    if (!isInLine || changes.length > 1) settled = editor.getValue();
    setTypedLine({ file: useEditor.getState().active, line, settled });
  });
  editor.onDidChangeCursorPosition(() => {
    const typed = useTypedLine.getState();
    if (typed && typed.line !== editor.getPosition()?.lineNumber) finish();
  });
  editor.onDidChangeModel(finish);
  editor.onDidBlurEditorText(() =>
    pageClock.after(BLUR_MS, () => editor.hasTextFocus() || finish()),
  );
  const stop = useEditor.subscribe((now, old) => now.verdicts === old.verdicts || finish());
  editor.onDidDispose(() => {
    stop();
    setTypedLine(undefined);
  });
}
