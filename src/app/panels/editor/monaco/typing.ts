import * as monaco from 'monaco-editor/editor';
import { INDENT_RULES } from './indentRules.ts';
import './typing.css';

/** How every editor of the page takes keys: Enter ends the line, and only Tab completes. */
export const TYPING_OPTIONS = {
  // Scripts can fill only a real field.
  editContext: false,
  tabSize: 2,
  acceptSuggestionOnEnter: 'off',
  acceptSuggestionOnCommitCharacter: false,
  wordBasedSuggestions: 'off',
} as const satisfies monaco.editor.IStandaloneEditorConstructionOptions;

/** How the lines of YAML nest. */
export const YAML_NESTING: monaco.languages.LanguageConfiguration = {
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
export function indentWhileBusy(editor: monaco.editor.IStandaloneCodeEditor): void {
  const internals = editor as unknown as EditorInternals;
  internals.onWillType((text) => {
    if (text !== '\n') return;
    for (const { startLineNumber } of editor.getSelections() ?? [])
      internals.getModel().tokenization.forceTokenization(startLineNumber);
  });
}
