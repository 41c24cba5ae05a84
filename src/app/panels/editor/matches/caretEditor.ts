import type * as monaco from 'monaco-editor/editor';
import { create } from 'zustand';

export type CodeEditor = monaco.editor.IStandaloneCodeEditor;

/** The editor, while its caret is where the user has put it. */
export const useCaretEditor = create<{ readonly editor?: CodeEditor | undefined }>(() => ({}));

/** Follows whether an editor's caret is the user's. Another file, or a text that was replaced, leaves it anywhere. */
export function offerCaret(editor: CodeEditor): void {
  const withdraw = (): void => useCaretEditor.setState({ editor: undefined });
  const offer = (): void => {
    if (!editor.hasTextFocus()) withdraw();
    else if (useCaretEditor.getState().editor !== editor) useCaretEditor.setState({ editor });
  };
  offer();
  editor.onDidFocusEditorText(offer);
  editor.onDidChangeCursorPosition(offer);
  editor.onDidChangeModel(withdraw);
  editor.onDidDispose(withdraw);
}
