import * as monaco from 'monaco-editor/editor';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, endReveal, setText, useEditor } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { usePastedFiles } from '../../../base/stores/pastedFiles.ts';
import { useTaskLine } from '../../../base/stores/taskLine.ts';
import {
  isManifest,
  isManifestName,
  isYamlName,
} from '../../../../clients/kubectl/manifest/isManifest.ts';
import { offerCaret } from '../matches/caretEditor.ts';
import { invalidLine, useInvalidLine } from '../text/invalidLine.ts';
import type { Handover } from '../text/PlainText.tsx';
import { scrollsToLit } from '../text/scrollsToLit.ts';
import { useUnderlines } from '../text/underlines.ts';
import { actAsField } from './actAsField.ts';
import { followCaret } from './followCaret.ts';
import { IndentKeys } from './IndentKeys.tsx';
import { letTabLeave } from './letTabLeave.ts';
import { LineMarks } from './LineMarks.tsx';
import { replaceText } from './replaceText.ts';
import { startMonaco } from './startMonaco.ts';
import { followNesting, TYPING_OPTIONS } from './typing.ts';

interface Props {
  /** The plain field's state when Monaco took over. */
  readonly from: Handover | undefined;
}

type Instance = monaco.editor.IStandaloneCodeEditor;

const shownFile = (): EditorFile => activeFile(useEditor.getState());

/** Returns the line end of a text. For a single line Monaco would take the platform's. */
function lineEndOf({ text }: EditorFile): monaco.editor.EndOfLineSequence {
  return monaco.editor.EndOfLineSequence[text.includes('\r\n') ? 'CRLF' : 'LF'];
}

/** Returns one model per file, so that undo and caret are kept while another file is shown. */
function modelOf(file: EditorFile): monaco.editor.ITextModel {
  const language = isYamlName(file.name) ? 'yaml' : 'plaintext';
  // The schema of Kubernetes applies to addresses that end in `.yaml`.
  const ending = isManifestName(file.name) ? 'yaml' : `${language}.other`;
  // A read-only text has its own model, so that Undo cannot bring back its U+FFFD as an edit.
  const folder = invalidLine(file) ? 'read-only' : 'manifests';
  const uri = monaco.Uri.parse(`file:///${folder}/${file.id}.${ending}`);
  const known = monaco.editor.getModel(uri);
  if (known) return known;
  const model = monaco.editor.createModel(file.text, language, uri);
  model.setEOL(lineEndOf(file));
  // The plain field has no colours for brackets either.
  const bracketColorizationOptions = { enabled: false, independentColorPoolPerBracketType: false };
  model.updateOptions({ bracketColorizationOptions });
  return model;
}

/** The height of a shorter text, in lines, and the padding above and below it, px. */
const LINES_MIN = 8;
const PADDING = { top: 10, bottom: 6 };

/** The lines that stay in view around the caret. */
const SPARE_LINES = 2;

/** Returns the metrics that the stylesheet gives the plain field, which depend on the window. */
function metricsOf(host: HTMLElement) {
  const style = getComputedStyle(host);
  return {
    fontFamily: style.fontFamily,
    fontSize: Number.parseFloat(style.fontSize),
    lineHeight: Number.parseFloat(style.lineHeight),
    lineNumbersMinChars: Number(style.getPropertyValue('--code-digits')),
  };
}

/** Returns the height of the text with its usual padding. */
function textHeight(editor: Instance): number {
  const { bottom } = editor.getOption(monaco.editor.EditorOption.padding);
  return editor.getContentHeight() - bottom + PADDING.bottom;
}

/** Lets a text that is higher than the pane scroll past its end, so that the caret is never at the edge. */
function keepSpareLines(editor: Instance): void {
  const lines = textHeight(editor) > editor.getLayoutInfo().height + 1 ? SPARE_LINES : 0;
  const spare = lines * editor.getOption(monaco.editor.EditorOption.lineHeight);
  editor.updateOptions({ padding: { ...PADDING, bottom: PADDING.bottom + spare } });
}

/** Makes the pane as high as its text. The stylesheet shrinks it where there is less room. */
function fitHeight(editor: Instance): void {
  const least = LINES_MIN * editor.getOption(monaco.editor.EditorOption.lineHeight);
  const height = Math.max(textHeight(editor), least + PADDING.top + PADDING.bottom);
  const { style } = editor.getContainerDomNode().parentElement!;
  const isShrunk =
    Math.min(Number.parseFloat(style.height), height) > editor.getLayoutInfo().height + 1;
  style.height = `${height}px`;
  // Measuring is slow, and a pane that already lacks room keeps its size.
  if (!isShrunk) editor.layout();
  keepSpareLines(editor);
}

function create(host: HTMLElement, label: string): Instance {
  return monaco.editor.create(host, {
    model: null,
    ariaLabel: label,
    automaticLayout: true,
    ...TYPING_OPTIONS,
    ...metricsOf(host),
    wrappingIndent: 'deepIndent',
    scrollBeyondLastColumn: 0,
    fontLigatures: false,
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    lineDecorationsWidth: 0,
    glyphMargin: false,
    folding: true,
    // Equal words need not be related, so only values that must match are marked.
    occurrencesHighlight: 'off',
    insertSpaces: true,
    // With this, a paste would be inserted later, and the next key could overtake it.
    pasteAs: { enabled: false },
    renderLineHighlight: 'line',
    renderLineHighlightOnlyWhenFocus: true,
    quickSuggestions: { other: true, comments: false, strings: true },
    fixedOverflowWidgets: true,
    overviewRulerLanes: 0,
    overviewRulerBorder: false,
    padding: PADDING,
    // Like the terminal's. Each blink paints the page, which costs more than the whole cluster.
    cursorBlinking: 'solid',
    cursorSurroundingLines: SPARE_LINES,
    scrollbar: {
      verticalScrollbarSize: 8,
      horizontalScrollbarSize: 8,
      ignoreHorizontalScrollbarInContentHeight: true,
      useShadows: false,
    },
  });
}

/**
 * Returns whether the keyboard has just brought the focus here. Mouse users need no exit hint, and
 * from the first key on it could cover the caret. Tab keeps it, because that may be an attempt to leave.
 */
function useFocusByKey(editor: React.RefObject<Instance | undefined>): boolean {
  const [byKey, setByKey] = useState(false);
  useEffect(() => {
    let key = false;
    const onInput = (e: Event): void => void (key = e.type === 'keydown');
    const kinds = ['keydown', 'pointerdown'];
    for (const kind of kinds) document.addEventListener(kind, onInput, true);
    const focus = editor.current?.onDidFocusEditorText(() => setByKey(key));
    const typing = editor.current?.onKeyDown(({ browserEvent }) => {
      if (!['Tab', 'Shift'].includes(browserEvent.key)) setByKey(false);
    });
    const blur = editor.current?.onDidBlurEditorText(() => setByKey(false));
    return () => {
      for (const kind of kinds) document.removeEventListener(kind, onInput, true);
      focus?.dispose();
      typing?.dispose();
      blur?.dispose();
    };
  }, [editor]);
  return byKey;
}

/** A diagnostic that appears below must hide neither the line that was just `revealed` nor the caret. */
function keepInView(editor: Instance, revealed: number): void {
  const caret = editor.getPosition();
  const isMarked = useUnderlines.getState().some(({ line }) => line === caret?.lineNumber);
  if (revealed > 0) editor.revealLine(revealed);
  else if (caret && (editor.hasTextFocus() || isMarked)) editor.revealPosition(caret);
}

function takeOver(editor: Instance, from: Handover | undefined): void {
  const model = editor.getModel();
  if (!from || !model) return;
  const text = model.getValue(monaco.editor.EndOfLinePreference.LF);
  const [anchor, caret] = [from.anchor, from.caret].map((at) => {
    const lines = text.slice(0, at).split('\n');
    return { lineNumber: lines.length, column: lines.at(-1)!.length + 1 };
  });
  editor.setSelection(monaco.Selection.fromPositions(anchor!, caret));
  editor.setScrollTop(from.scrollTop);
  if (from.focused) editor.focus();
}

/** Shows the active file and stores its edits. Monaco draws a typed key itself, so that renders nothing. */
function useActiveFile(editor: React.RefObject<Instance | undefined>): void {
  const isSyncing = useRef(false);
  const modelText = useRef<string>(undefined);
  const id = useEditor((s) => activeFile(s).id);
  const name = useEditor((s) => activeFile(s).name);
  const readOnly = useInvalidLine() > 0;
  const replaced = useEditor((s) =>
    activeFile(s).text === modelText.current ? undefined : activeFile(s),
  );

  useEffect(() => {
    const file = shownFile();
    const model = modelOf(file);
    if (editor.current?.getModel() !== model) editor.current?.setModel(model);
    editor.current?.updateOptions({ readOnly, domReadOnly: readOnly });
    // Without this, Monaco colours the visible lines only when the page is idle.
    editor.current?.handleInitialized?.();
    const sub = model.onDidChangeContent(() => {
      if (isSyncing.current) return;
      modelText.current = model.getValue();
      setText(file.id, modelText.current);
    });
    return () => sub.dispose();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- they say when the shown file is another
  }, [editor, id, name, readOnly]);

  useEffect(() => {
    const file = shownFile();
    const model = modelOf(file);
    modelText.current = file.text;
    if (model.getValue() === file.text) return;
    // A repair is its own step of Undo, apart from the typing before and after it.
    model.pushStackElement();
    // The old text with the new line ends must not count as an edit.
    isSyncing.current = true;
    model.pushEOL(lineEndOf(file));
    isSyncing.current = false;
    editor.current?.trigger('', 'hideSuggestWidget', undefined);
    replaceText(model, file.text);
    model.pushStackElement();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- they say when the model may be outdated
  }, [editor, id, name, readOnly, replaced]);
}

/** Highlights the lines that another panel refers to. */
function useLitLines(editor: React.RefObject<Instance | undefined>): void {
  const lit = useEditor((s) => s.lit);
  const look = useEditor((s) => `lit-line ${s.litTone}`);
  useEffect(() => {
    const made = editor.current;
    if (!made || lit.length === 0) return undefined;
    const marks = made.createDecorationsCollection(
      lit.map((line) => ({
        range: new monaco.Range(line, 1, line, 1),
        options: { isWholeLine: true, className: look, marginClassName: `${look} margin-part` },
      })),
    );
    const show = (): void => {
      if (scrollsToLit()) made.revealLineInCenterIfOutsideViewport(lit[0]!);
    };
    show();
    // A note that appears below the text must not hide the line that it is about.
    const resizes = made.onDidLayoutChange(show);
    return () => {
      resizes.dispose();
      marks.clear();
    };
  }, [editor, lit, look]);
}

/** Lights the line of a lesson's task, and keeps it in sight while the caret is elsewhere. */
function useLitTaskLine(editor: React.RefObject<Instance | undefined>): void {
  const line = useTaskLine();
  useEffect(() => {
    const made = editor.current;
    if (!made || line === 0) return undefined;
    const options = {
      isWholeLine: true,
      className: 'lit-line task-line',
      marginClassName: 'lit-line margin-part',
    };
    const marks = made.createDecorationsCollection();
    const light = (): void =>
      void marks.set([{ range: new monaco.Range(line, 1, line, 1), options }]);
    const show = (): void => made.revealLineInCenterIfOutsideViewport(line);
    // The plain field leaves an unused caret at the end, and the editor scrolls to its caret.
    const model = made.getModel();
    const end = model?.getFullModelRange().getEndPosition();
    if (
      model &&
      line < model.getLineCount() &&
      end?.equals(made.getSelection()!.getStartPosition())
    )
      made.setPosition({ lineNumber: line, column: model.getLineMaxColumn(line) });
    light();
    show();
    const listeners = [
      made.onDidChangeModelContent(light),
      made.onDidLayoutChange(() => made.hasTextFocus() || show()),
    ];
    return () => {
      for (const listener of listeners) listener.dispose();
      marks.clear();
    };
  }, [editor, line]);
}

/** Wraps the long lines of a pasted text. Other texts keep the lines that the plain field showed. */
function useWrapping(editor: React.RefObject<Instance | undefined>): void {
  const id = useEditor((s) => activeFile(s).id);
  const isPasted = usePastedFiles((ids) => ids.includes(id));
  useEffect(() => {
    editor.current?.updateOptions({ wordWrap: isPasted ? 'on' : 'off' });
  }, [editor, isPasted]);
}

/** Says in an empty manifest how to begin. */
function usePrompt(editor: React.RefObject<Instance | undefined>): void {
  const { t } = useTranslation('hints');
  const isOffered = useEditor((s) => activeFile(s).text === '' && isManifest(activeFile(s)));
  const prompt = useCan('suggestSkeletons') ? t('suggestion.prompt') : t('begin', { ns: 'editor' });
  const placeholder = useCan('advise') && isOffered ? prompt : '';
  useEffect(() => {
    editor.current?.updateOptions({ placeholder });
  }, [editor, placeholder]);
}

/** The manifest in Monaco: completion, hover and problems of the served kinds. */
export function MonacoPane({ from }: Props) {
  const { t } = useTranslation('editor');
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<Instance>(undefined);
  const revealed = useRef(0);
  const reveal = useEditor((s) => s.reveal);

  useLayoutEffect(() => {
    startMonaco();
    const made = create(host.current!, t('yamlEditor'));
    editor.current = made;
    letTabLeave(made);
    actAsField(made);
    followNesting(made);
    made.setModel(modelOf(shownFile()));
    fitHeight(made);
    made.onDidContentSizeChange((e) => e.contentHeightChanged && fitHeight(made));
    made.onDidChangeModel(() => fitHeight(made));
    takeOver(made, from);
    followCaret(made);
    offerCaret(made);
    made.onDidLayoutChange(() => keepSpareLines(made));
    made.onDidLayoutChange(() => keepInView(made, revealed.current));
    made.onDidChangeCursorPosition(() => (revealed.current = 0));
    made.onDidChangeModel(() => (revealed.current = 0));
    const resize = (): void => made.updateOptions(metricsOf(made.getContainerDomNode()));
    window.addEventListener('resize', resize);
    return () => {
      window.removeEventListener('resize', resize);
      made.dispose();
    };
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- made once; files change below
  }, []);

  useEffect(() => {
    editor.current?.updateOptions({ ariaLabel: t('yamlEditor') });
    const field = editor.current?.getDomNode()?.querySelector('[role="textbox"], textarea');
    field?.setAttribute('aria-description', t('leave'));
  }, [t]);

  useActiveFile(editor);

  useEffect(() => {
    if (!reveal) return;
    editor.current?.revealLineInCenterIfOutsideViewport(reveal.line);
    if (reveal.focus) {
      editor.current?.setPosition({ lineNumber: reveal.line, column: reveal.column ?? 1 });
      editor.current?.focus();
    }
    revealed.current = reveal.line;
    endReveal();
  }, [reveal]);

  usePrompt(editor);
  useWrapping(editor);
  useLitLines(editor);
  useLitTaskLine(editor);
  const project = useProject();
  const byKey = useFocusByKey(editor);

  return (
    <>
      <div className="monaco-pane">
        <div ref={host} className="overlay" />
        <LineMarks editor={editor} />
        {byKey && (
          <p className="leave-hint surface" aria-hidden>
            {t('leave')}
          </p>
        )}
      </div>
      {project && <IndentKeys editor={editor} />}
    </>
  );
}
