import type { ChangeEvent, PointerEvent } from 'react';
import { memo, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { endReveal, setText, useEditor } from '../../../base/stores/editorStore.ts';
import { isYamlName } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { lineParts } from '../../../../clients/kubectl/manifest/lineParts.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { useTaskLine } from '../../../base/stores/taskLine.ts';
import { finishTyping, moveCaret, typeInLine } from './caret.ts';
import { useInvalidLine } from './invalidLine.ts';
import { addLevelKeys, indentAfterKey } from './plainIndent.ts';
import { scrollsToLit } from './scrollsToLit.ts';
import { useUnapplied } from './unapplied.ts';
import type { Underline } from './underlines.ts';
import { useUnderlines } from './underlines.ts';
import { useNoteMarks } from './noteMarks.ts';

/** Where text and caret were when Monaco took over. */
export interface Handover {
  readonly focused: boolean;
  /** The fixed and the moving end of the selection, as offsets in a text without `\r`. */
  readonly anchor: number;
  readonly caret: number;
  readonly scrollTop: number;
}

/** A longer text is shown without numbers and colours. */
const COLOURED_MAX = 50_000;

/** Start of a line, counted from 1, in a text. */
function offsetOf(text: string, line: number): number {
  let at = 0;
  for (let i = 1; i < line; i++) {
    const next = text.indexOf('\n', at);
    if (next < 0) return at;
    at = next + 1;
  }
  return at;
}

function scrollToLine(lines: Element | null, line: number): void {
  const row = lines?.children[line - 1] as HTMLElement | undefined;
  const box = row?.closest('.plain-text');
  if (row && box) box.scrollTop = row.offsetTop - (box.clientHeight - row.offsetHeight) / 2;
}

/** Renders the part of a line that begins at the offset `at`, underlined where the field is. */
function Part({ text, at, field }: { text: string; at: number; field: Underline | undefined }) {
  if (!field) return text;
  const [start, end] = [field.column, field.endColumn].map((c) => Math.max(c - 1 - at, 0));
  const marked = text.slice(start, end);
  return (
    <>
      {text.slice(0, start)}
      {marked !== '' && <u>{marked}</u>}
      {text.slice(end)}
    </>
  );
}

interface LineProps {
  readonly text: string;
  readonly lit: string;
  readonly field: Underline | undefined;
  /** The numbers of the notes that name this line. */
  readonly notes: string | undefined;
  readonly isUnapplied: boolean;
}

const Line = memo(function Line({ text, lit, field, notes, isUnapplied }: LineProps) {
  const { lead, key, rest, comment } = lineParts(text);
  const look = field ? `problem-line ${field.tone} ${lit}` : lit;
  return (
    <div className={look || (notes && 'noted-line')} title={field?.sentence}>
      {field?.number && (
        <span className="problem-gutter">
          <ProblemNumber n={field.number} tone={field.tone} />
        </span>
      )}
      {isUnapplied && <span className="unapplied-line overlay" />}
      {notes && <span className="note-mark" data-n={notes} />}
      {lead}
      <span className="yaml-key">
        <Part text={key} at={lead.length} field={field} />
      </span>
      <Part text={rest} at={lead.length + key.length} field={field} />
      <span className="yaml-comment">{comment}</span>
    </div>
  );
});

/** Gives the field the title of the line below the pointer, which it covers. */
function takeTitle({ currentTarget, clientX, clientY }: PointerEvent<HTMLElement>): void {
  if (useUnderlines.getState().length === 0 && currentTarget.title === '') return;
  const line = document.elementsFromPoint(clientX, clientY).find((e) => e.matches('.problem-line'));
  currentTarget.title = line?.getAttribute('title') ?? '';
}

/** Renders the coloured lines, over which the field's own text is transparent. */
function Lines({ text }: { text: string }) {
  const lit = useEditor((s) => s.lit);
  const tone = useEditor((s) => s.litTone);
  const underlines = useUnderlines();
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = list.current?.closest('.plain-text');
    if (!box || lit.length === 0 || !scrollsToLit()) return undefined;
    // A note that appears below the text must not hide the line that it is about.
    const sizes = new ResizeObserver(() => scrollToLine(list.current, lit[0]!));
    sizes.observe(box);
    return () => sizes.disconnect();
  }, [lit]);
  const taskLine = useTaskLine();
  const marks = useNoteMarks();
  const unapplied = useUnapplied((s) => s.lines);
  const wantedLine = taskLine || marks[0]?.line;
  useEffect(() => {
    const box = list.current?.closest('.plain-text');
    if (!box || !wantedLine) return undefined;
    const sizes = new ResizeObserver(() => {
      if (!box.contains(document.activeElement)) scrollToLine(list.current, wantedLine);
    });
    sizes.observe(box);
    return () => sizes.disconnect();
  }, [wantedLine]);
  const lookOf = (line: number): string =>
    line === taskLine ? 'lit-line task-line' : lit.includes(line) ? `lit-line ${tone}` : '';
  return (
    <div ref={list} className="plain-lines" aria-hidden>
      {text.split(/\r?\n/).map((line, i) => (
        <Line
          key={i}
          text={line}
          lit={lookOf(i + 1)}
          field={underlines.find((u) => u.line === i + 1)}
          notes={marks.find((mark) => mark.line === i + 1)?.numbers}
          isUnapplied={unapplied.some(([first, last]) => first <= i + 1 && i < last)}
        />
      ))}
    </div>
  );
}

const lineOfCaret = ({ value, selectionEnd }: HTMLTextAreaElement): number =>
  value.slice(0, selectionEnd).split('\n').length;

function edit(file: EditorFile, { target, nativeEvent }: ChangeEvent<HTMLTextAreaElement>): void {
  const { value } = target;
  const { inputType, data } = nativeEvent as InputEvent;
  const isWithinLine = value.split('\n').length === file.text.split('\n').length;
  if (inputType === 'insertFromPaste' || data?.includes('\n')) finishTyping();
  else typeInLine(lineOfCaret(target), isWithinLine ? file.text : value, isWithinLine);
  setText(file.id, value);
  indentAfterKey(target, nativeEvent as InputEvent, isYamlName(file.name));
}

/** The manifest in a plain field that looks like Monaco: works from the first paint on. */
export function PlainText({ file }: { file: EditorFile }) {
  const { t } = useTranslation('editor');
  const field = useRef<HTMLTextAreaElement>(null);
  const reveal = useEditor((s) => s.reveal);
  const revealed = useRef(0);
  useEffect(() => {
    const textarea = field.current!;
    // A diagnostic that appears below the text must not hide the line that it is about.
    const sizes = new ResizeObserver(() =>
      scrollToLine(textarea.previousElementSibling, revealed.current),
    );
    sizes.observe(textarea.closest('.plain-text')!);
    return () => {
      revealed.current = 0;
      sizes.disconnect();
    };
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- another text has other lines
  }, [file.text]);
  useEffect(() => {
    const el = field.current;
    if (!el || !reveal) return;
    if (reveal.focus) {
      const at = offsetOf(el.value, reveal.line) + (reveal.column ?? 1) - 1;
      el.setSelectionRange(at, at);
      el.focus();
    }
    scrollToLine(el.previousElementSibling, reveal.line);
    revealed.current = reveal.line;
    endReveal();
  }, [reveal]);
  useEffect(() => {
    return addLevelKeys(field.current!);
  }, []);
  const project = useProject();
  const isReadOnly = useInvalidLine() > 0;
  const coloured = file.text.length <= COLOURED_MAX;
  return (
    <div className={coloured ? 'plain-text coloured' : 'plain-text'}>
      <div>
        {coloured && <Lines text={file.text} />}
        <textarea
          className="overlay"
          ref={field}
          aria-label={t('yamlEditor')}
          placeholder={project ? t('begin') : undefined}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          readOnly={isReadOnly}
          value={file.text}
          onPointerMove={takeTitle}
          onChange={(event) => edit(file, event)}
          onSelect={(event) => moveCaret(lineOfCaret(event.currentTarget))}
          onBlur={finishTyping}
        />
      </div>
    </div>
  );
}

/** Reads the field's state just before it is replaced. */
export function handover(): Handover | undefined {
  const box = document.querySelector('.plain-text');
  const el = box?.querySelector('textarea');
  if (!box || !el) return undefined;
  const { selectionStart: start, selectionEnd: end } = el;
  const [anchor, caret] = el.selectionDirection === 'backward' ? [end, start] : [start, end];
  const focused = document.activeElement === el;
  return { focused, anchor, caret, scrollTop: box.scrollTop + el.scrollTop };
}
