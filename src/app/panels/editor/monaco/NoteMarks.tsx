import * as monaco from 'monaco-editor/editor';
import { type RefObject, useEffect, useState } from 'react';
import { useNoteMarks } from '../text/noteMarks.ts';

const TINT = { isWholeLine: true, className: 'noted-line', marginClassName: 'noted-line' };

interface Props {
  readonly editor: RefObject<monaco.editor.IStandaloneCodeEditor | undefined>;
}

/** Tints the lines that a picture's notes name in Monaco, with the notes' numbers over its gutter. */
export function NoteMarks({ editor }: Props) {
  const marks = useNoteMarks();
  const [tops, setTops] = useState<readonly number[]>([]);
  useEffect(() => {
    const made = editor.current;
    if (!made || marks.length === 0) return undefined;
    const place = (): void =>
      setTops(marks.map(({ line }) => made.getTopForLineNumber(line) - made.getScrollTop()));
    place();
    const tints = made.createDecorationsCollection(
      marks.map(({ line }) => ({ range: new monaco.Range(line, 1, line, 1), options: TINT })),
    );
    const listeners = [made.onDidScrollChange(place), made.onDidContentSizeChange(place)];
    if (!made.hasTextFocus()) made.revealLineInCenterIfOutsideViewport(marks[0]!.line);
    return () => {
      tints.clear();
      for (const listener of listeners) listener.dispose();
    };
  }, [editor, marks]);
  return (
    <div className="note-marks overlay" aria-hidden>
      {marks.map(({ line, numbers }, i) => (
        <span key={line} className="note-mark" style={{ top: tops[i] }} data-n={numbers} />
      ))}
    </div>
  );
}
