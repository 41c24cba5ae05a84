import type * as monaco from 'monaco-editor/editor';

type Instance = monaco.editor.IStandaloneCodeEditor;

/** Monaco's field holds an excerpt. Selecting all of it from outside selects the whole text. */
function followSelectAll(editor: Instance): void {
  const field = editor.getDomNode()?.querySelector('textarea');
  const [model, selection] = [editor.getModel(), editor.getSelection()];
  if (!field?.value || !model || !selection || editor.inComposition) return;
  if (field !== document.activeElement || field.selectionStart > 0) return;
  if (field.selectionEnd < field.value.length) return;
  if (model.getValueInRange(selection).replaceAll('\r', '') !== field.value)
    editor.setSelection(model.getFullModelRange());
}

/**
 * Makes Monaco take inserted text as a plain field does. A phone's keyboard and scripts insert
 * many lines as one input, which Monaco would type key by key and indent line after line.
 */
export function actAsField(editor: Instance): void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const follow = (): void => followSelectAll(editor);
  const insert = (e: InputEvent): void => {
    if (e.inputType !== 'insertText' || !editor.hasTextFocus()) return;
    follow();
    const text = e.data ?? '';
    if (text.length < 2 || e.isComposing || !e.cancelable) return;
    const range = editor.getSelection();
    if (!text.includes('\n') && range?.isEmpty()) return;
    e.preventDefault();
    // Only the source `keyboard` gets indentation and closing brackets.
    editor.trigger('insert', 'type', { text });
  };
  window.addEventListener('focus', follow, options);
  window.addEventListener('selectionchange', follow, options);
  window.addEventListener('beforeinput', insert, options);
  editor.onDidDispose(() => listening.abort());
}
