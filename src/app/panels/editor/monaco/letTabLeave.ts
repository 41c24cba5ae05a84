import * as monaco from 'monaco-editor/editor';

/** Makes Tab move the focus after Escape instead of indenting, until typing or refocusing. */
export function letTabLeave(editor: monaco.editor.IStandaloneCodeEditor): void {
  const leaves = (tabFocusMode: boolean): void => editor.updateOptions({ tabFocusMode });
  const closes =
    'suggestWidgetVisible findWidgetVisible parameterHintsVisible inSnippetMode editorHasSelection editorHasMultipleSelections';
  const when = closes.split(' ').map((name) => `!${name}`);
  // Commands are shared by all editors of the page.
  when.push(`editorId == '${editor.getId()}'`);
  editor.addCommand(monaco.KeyCode.Escape, () => leaves(true), when.join(' && '));
  editor.onDidBlurEditorText(() => leaves(false));
  editor.onDidChangeModelContent(() => leaves(false));
}
