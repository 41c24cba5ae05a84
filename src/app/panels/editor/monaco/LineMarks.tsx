import * as monaco from 'monaco-editor/editor';
import { type RefObject, useEffect, useState } from 'react';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import { useNoteMarks } from '../text/noteMarks.ts';
import { useUnapplied } from '../text/unapplied.ts';
import type { Underline } from '../text/underlines.ts';
import { useUnderlines } from '../text/underlines.ts';

type Decoration = monaco.editor.IModelDeltaDecoration;

function tint(line: number, className: string): Decoration {
  const options = { isWholeLine: true, className, marginClassName: className };
  return { range: new monaco.Range(line, 1, line, 1), options };
}

function decorationsOf({
  line,
  column,
  endColumn,
  tone,
  sentence,
  shift = 0,
}: Underline): Decoration[] {
  // The sentence quotes the manifest, which must not be read as Markdown.
  const hoverMessage = { value: sentence.replace(/[!-/:-@[-`{-~]/g, '\\$&') };
  const isArrow = shift !== 0 && column > 1;
  const squiggle = tone === 'red' ? 'squiggly-error' : 'squiggly-warning';
  const className = isArrow ? `problem-shift ${shift < 0 ? 'left' : ''}` : squiggle;
  const range = isArrow
    ? new monaco.Range(line, column - Math.abs(shift), line, column)
    : new monaco.Range(line, column, line, endColumn);
  const stickiness = monaco.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges;
  return [
    tint(line, `problem-line ${tone}`),
    { range, options: { className, hoverMessage, stickiness } },
  ];
}

interface Props {
  readonly editor: RefObject<monaco.editor.IStandaloneCodeEditor | undefined>;
}

/** Draws a bar beside the lines that are not applied. */
function useUnappliedBars(editor: Props['editor']): void {
  const ranges = useUnapplied(({ lines }) => lines);
  useEffect(() => {
    const options = { isWholeLine: true, linesDecorationsClassName: 'unapplied-line' };
    const bars = editor.current?.createDecorationsCollection();
    const draw = (): void =>
      void bars?.set(
        ranges.map(([from, to]) => ({ range: new monaco.Range(from, 1, to, 1), options })),
      );
    draw();
    // A repair replaces the whole text, which would stretch the bars over it.
    const edits = editor.current?.onDidChangeModelContent(
      ({ changes }) => changes[0]?.rangeOffset === 0 && draw(),
    );
    return () => {
      edits?.dispose();
      bars?.clear();
    };
  }, [editor, ranges]);
}

/** Marks the lines of diagnostics and of a picture's notes in Monaco, with their numbers over its gutter. */
export function LineMarks({ editor }: Props) {
  const underlines = useUnderlines();
  const notes = useNoteMarks();
  useUnappliedBars(editor);
  const [tops, setTops] = useState<Readonly<Record<number, number>>>({});
  useEffect(() => {
    const made = editor.current;
    const lines = [...underlines, ...notes].map(({ line }) => line);
    if (!made || lines.length === 0) return undefined;
    const topOf = (line: number): number => made.getTopForLineNumber(line) - made.getScrollTop();
    const place = (): void => setTops(Object.fromEntries(lines.map((line) => [line, topOf(line)])));
    place();
    const decorations = made.createDecorationsCollection([
      ...underlines.flatMap(decorationsOf),
      ...notes.map(({ line }) => tint(line, 'noted-line')),
    ]);
    const listeners = [made.onDidScrollChange(place), made.onDidContentSizeChange(place)];
    return () => {
      decorations.clear();
      for (const listener of listeners) listener.dispose();
    };
  }, [editor, underlines, notes]);
  useEffect(() => {
    if (notes[0] && !editor.current?.hasTextFocus())
      editor.current?.revealLineInCenterIfOutsideViewport(notes[0].line);
  }, [editor, notes]);
  return (
    <div className="gutter-marks overlay" aria-hidden>
      {underlines.toReversed().map(
        ({ line, number, tone, sentence }) =>
          number &&
          line in tops && (
            <span
              key={number}
              className="problem-gutter"
              style={{ top: tops[line] }}
              title={sentence}
            >
              <ProblemNumber n={number} tone={tone} />
            </span>
          ),
      )}
      {notes.map(({ line, numbers }) => (
        <span key={line} className="note-mark" style={{ top: tops[line] }} data-n={numbers} />
      ))}
    </div>
  );
}
