import * as monaco from 'monaco-editor/editor';
import type { Completion } from '../../../../course/lessons/completions.ts';
import { completeManifest, isCompleted } from '../writing/completeManifest.ts';
import { fieldSentence, suggestionNote } from '../writing/explainField.ts';
import { valueSources } from '../writing/valueSources.ts';
import { schemaFor } from './schemaFor.ts';
import { loadHints } from './loadHints.ts';

const { Property, EnumMember, Snippet } = monaco.languages.CompletionItemKind;
const { KeepWhitespace, InsertAsSnippet } = monaco.languages.CompletionItemInsertTextRule;

const ICONS = { required: Property, optional: Property, value: EnumMember, skeleton: Snippet };

/** A list that counts as automatic closes when nothing fits, and does not say "No suggestions". */
const SUGGEST_NEXT = { id: 'editor.action.triggerSuggest', title: '', arguments: [{ auto: true }] };

/** Returns a completion as a row of Monaco's list. Lower ranks come first. */
export function asSuggestion(
  { label, text, kind }: Completion,
  range: monaco.Range,
  rank: number,
  description = '',
): monaco.languages.CompletionItem {
  return {
    label: { label, description },
    range,
    insertText: text.replaceAll('\n', `\n${' '.repeat(range.startColumn - 1)}`),
    // oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- these are bit flags
    insertTextRules: kind === 'skeleton' ? KeepWhitespace | InsertAsSnippet : KeepWhitespace,
    kind: ICONS[kind],
    sortText: String(rank).padStart(5, '0'),
    ...(text.endsWith(' ') && { command: SUGGEST_NEXT }),
  };
}

/** The last list. While its word is typed, Monaco filters it without asking again. */
let offered: (Awaited<ReturnType<typeof completeManifest>> & { lineNumber: number }) | undefined;

function hasTypedOffer(editor: monaco.editor.ICodeEditor): boolean {
  const caret = editor.getPosition();
  if (!caret || caret.lineNumber !== offered?.lineNumber) return false;
  const text = editor.getModel()!.getLineContent(caret.lineNumber);
  return isCompleted(text, caret.column - 1, offered);
}

/** Adds completion to manifests. */
export function addSuggestions(): void {
  monaco.editor.onDidCreateEditor((editor) => {
    editor.onDidChangeCursorPosition(() => {
      if (hasTypedOffer(editor)) editor.trigger('', 'hideSuggestWidget', undefined);
    });
  });
  monaco.languages.registerCompletionItemProvider('yaml', {
    triggerCharacters: [' '],
    async provideCompletionItems(model, { lineNumber, column }, { triggerCharacter }) {
      const lines = model.getLinesContent();
      const place = { line: lineNumber - 1, column: column - 1 };
      // While the user indents, Tab must keep indenting.
      if (triggerCharacter && !/[:-] $/.test(lines[place.line]!.slice(0, place.column)))
        return undefined;
      const [schema, hints] = await Promise.all([schemaFor(model), loadHints()]);
      if (!schema) return undefined;
      const { from, to, completions } = await completeManifest(
        lines,
        place,
        schema,
        valueSources(),
      );
      offered = { from, to, completions, lineNumber };
      const editors = monaco.editor.getEditors().filter((editor) => editor.getModel() === model);
      if (editors.some(hasTypedOffer)) return undefined;
      const range = new monaco.Range(lineNumber, from + 1, lineNumber, to + 1);
      const suggestions = completions.map((each, rank) => ({
        ...asSuggestion(each, range, rank, suggestionNote(each.kind, each.field, hints)),
        ...(each.field && { documentation: { value: fieldSentence(each.field, hints) ?? '' } }),
      }));
      return { suggestions };
    },
  });
}
