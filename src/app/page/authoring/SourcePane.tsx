import * as monaco from 'monaco-editor/editor';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey, translate } from '../../base/kit/translate.ts';
import { completionsAt } from '../../../course/lessons/completions.ts';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { actAsField } from '../../panels/editor/monaco/actAsField.ts';
import { letTabLeave } from '../../panels/editor/monaco/letTabLeave.ts';
import { startMonaco } from '../../panels/editor/monaco/startMonaco.ts';
import { asSuggestion } from '../../panels/editor/monaco/suggestions.ts';
import { followNesting, TYPING_OPTIONS, YAML_NESTING } from '../../panels/editor/monaco/typing.ts';
import { setDraft } from '../curriculum/draft/draft.ts';

/** A language of its own, so that the completion and the checks of manifests leave it alone. */
const LANGUAGE = 'lesson';

/** The order of the suggestions. */
const RANKS = { skeleton: 0, required: 0, value: 1, optional: 2 };

function suggest(
  model: monaco.editor.ITextModel,
  { lineNumber, column }: monaco.Position,
): monaco.languages.CompletionList {
  const typed = /[\w/-]*$/.exec(model.getLineContent(lineNumber).slice(0, column - 1))![0];
  const range = new monaco.Range(lineNumber, column - typed.length, lineNumber, column);
  const suggestions = completionsAt(model.getValue(), lineNumber - 1, column - 1).map((each, i) => {
    const description = each.kind === 'required' ? translate('lessons:editor.required') : '';
    return asSuggestion(each, range, 1000 * RANKS[each.kind] + i, description);
  });
  return { suggestions };
}

function registerLanguage(): void {
  if (monaco.languages.getLanguages().some((l) => l.id === LANGUAGE)) return;
  monaco.languages.register({ id: LANGUAGE });
  monaco.languages.setLanguageConfiguration(LANGUAGE, {
    comments: { lineComment: '#' },
    ...YAML_NESTING,
  });
  monaco.languages.setMonarchTokensProvider(LANGUAGE, {
    tokenizer: {
      root: [
        [/^(\s*(?:- +)?)([\w./-]+)(?=:(?: |$))/, ['', 'type']],
        [/^\s*#.*/, 'comment'],
        [/.+/, ''],
      ],
    },
  });
  monaco.languages.registerCompletionItemProvider(LANGUAGE, { provideCompletionItems: suggest });
}

function create(host: HTMLElement, value: string, ariaLabel: string) {
  const { fontFamily } = getComputedStyle(host);
  return monaco.editor.create(host, {
    value,
    ariaLabel,
    fontFamily,
    language: LANGUAGE,
    automaticLayout: true,
    ...TYPING_OPTIONS,
    fontSize: 13,
    lineHeight: 20,
    lineNumbersMinChars: 4,
    wordWrap: 'on',
    wrappingIndent: 'indent',
    wordBreak: 'keepAll',
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    padding: { top: 6, bottom: 6 },
  });
}

interface Props {
  readonly text: string;
  readonly problems: readonly Problem[];
  /** Lines that are valid, and will not work. */
  readonly warnings: readonly Problem[];
  readonly onCaret: (line: number) => void;
  /** A new object selects its line. */
  readonly reveal: { readonly line: number } | undefined;
}

/** The text of a lesson or a lecture in Monaco, with completion from the schema and its mistakes underlined. */
export function SourcePane({ text, problems, warnings, reveal, onCaret }: Props) {
  const { t } = useTranslation('lessons');
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<monaco.editor.IStandaloneCodeEditor>(undefined);
  useLayoutEffect(() => {
    startMonaco();
    registerLanguage();
    const made = create(host.current!, text, t('editor.text'));
    editor.current = made;
    letTabLeave(made);
    actAsField(made);
    followNesting(made);
    made.focus();
    made.onDidChangeModelContent((e) => e.isFlush || setDraft(made.getValue()));
    made.onDidChangeCursorPosition((e) => onCaret(e.position.lineNumber));
    return () => made.dispose();
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- made once; the text is compared below
  }, []);
  useLayoutEffect(() => {
    if (editor.current!.getValue() !== text) editor.current!.setValue(text);
  }, [text]);
  useEffect(() => {
    const model = editor.current!.getModel()!;
    const markers = [...problems, ...warnings].map(({ line: wanted, code, detail }, i) => {
      const line = Math.max(1, Math.min(wanted, model.getLineCount()));
      return {
        severity: monaco.MarkerSeverity[i < problems.length ? 'Error' : 'Warning'],
        message: t(computedKey(`lessons:problem.${code}`), { detail }),
        startLineNumber: line,
        endLineNumber: line,
        startColumn: model.getLineFirstNonWhitespaceColumn(line),
        endColumn: model.getLineMaxColumn(line),
      };
    });
    monaco.editor.setModelMarkers(model, LANGUAGE, markers);
  }, [problems, warnings, t]);
  useEffect(() => {
    if (!reveal) return;
    editor.current!.setPosition({ lineNumber: reveal.line, column: Infinity });
    editor.current!.revealLineInCenter(reveal.line);
    editor.current!.focus();
  }, [reveal]);
  return <div ref={host} className="lesson-monaco overlay" translate="no" />;
}
