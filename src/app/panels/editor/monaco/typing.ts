import * as monaco from 'monaco-editor/editor';
import { indenter } from '../writing/Indenter.ts';
import { INDENT_RULES, LEVEL } from '../writing/indentRules.ts';
import { outerColumn } from '../writing/outdent.ts';
import './typing.css';

/** How every editor of the page takes keys: Enter ends the line, and only Tab completes. */
export const TYPING_OPTIONS = {
  // Scripts can fill only a real field.
  editContext: false,
  tabSize: LEVEL,
  acceptSuggestionOnEnter: 'off',
  acceptSuggestionOnCommitCharacter: false,
  // A closing mark is left over when the user types it on a later line, or never.
  autoClosingBrackets: 'never',
  autoClosingQuotes: 'never',
  suggest: { showIcons: false, snippetsPreventQuickSuggestions: false },
  wordBasedSuggestions: 'off',
} as const satisfies monaco.editor.IStandaloneEditorConstructionOptions;

/** How the lines of YAML nest. */
export const YAML_NESTING: monaco.languages.LanguageConfiguration = {
  // Monaco would align a typed `}` with some earlier `{`, even out of its block scalar.
  brackets: [],
  folding: { offSide: true },
  onEnterRules: INDENT_RULES.map(({ beforeText, spaces }) => ({
    beforeText,
    action: { indentAction: monaco.languages.IndentAction.None, appendText: ' '.repeat(spaces) },
  })),
};

/** The parts of an editor that Monaco's types leave out. */
interface EditorInternals {
  onWillType(listener: (text: string) => void): void;
  getModel(): { readonly tokenization: { forceTokenization(line: number): void } };
}

/**
 * Makes Enter indent at any typing speed. Monaco skips its rules until it has tokenized the lines
 * above, which it does only while the page is idle.
 */
function indentWhileBusy(editor: monaco.editor.IStandaloneCodeEditor): void {
  const internals = editor as unknown as EditorInternals;
  internals.onWillType((text) => {
    if (text !== '\n') return;
    for (const { startLineNumber } of editor.getSelections() ?? [])
      internals.getModel().tokenization.forceTokenization(startLineNumber);
  });
}

/** Returns the text and its caret, counted from 0, if there is one caret in YAML and nothing is selected. */
function soleCaret(editor: monaco.editor.IStandaloneCodeEditor) {
  const model = editor.getModel();
  const [caret, other] = editor.getSelections() ?? [];
  if (!model || model.getLanguageId() === 'plaintext' || other || !caret?.isEmpty())
    return undefined;
  const before = model.getLineContent(caret.startLineNumber).slice(0, caret.startColumn - 1);
  return { model, before, line: caret.startLineNumber - 1 };
}

/** Moves lines to where they belong, before a key is inserted. */
function indentBeforeKey(editor: monaco.editor.IStandaloneCodeEditor, text: string): void {
  const caret = !editor.inComposition && soleCaret(editor);
  if (!caret) return;
  const { model, line, before } = caret;
  const moves = indenter.beforeKey(model.getLinesContent(), line, before.length, text);
  const edits = moves.map(({ line: moved, from, to }) => ({
    range: new monaco.Range(moved + 1, to + 1, moved + 1, from + 1),
    text: '',
  }));
  if (edits.length > 0) editor.executeEdits('indenter', edits);
}

/** Makes Enter indent, Backspace go back a level, and typed lines go where they belong. */
export function followNesting(editor: monaco.editor.IStandaloneCodeEditor): void {
  (editor as unknown as EditorInternals).onWillType((text) => {
    // On a new line, Tab and Shift+Tab must indent, and not return to a skeleton's placeholders.
    if (text === '\n') editor.trigger('enter', 'leaveSnippet', undefined);
    indentBeforeKey(editor, text);
  });
  indentWhileBusy(editor);
  editor.onKeyDown((event) => {
    const caret = event.equals(monaco.KeyCode.Backspace) && soleCaret(editor);
    if (!caret || !/^ +$/.test(caret.before)) return;
    const { model, line, before } = caret;
    const outer = outerColumn(model.getLinesContent(), line, before.length);
    // Monaco's own Backspace then deletes the selection, with its usual steps of Undo.
    if (outer !== undefined)
      editor.setSelection(new monaco.Range(line + 1, outer + 1, line + 1, before.length + 1));
  });
}
