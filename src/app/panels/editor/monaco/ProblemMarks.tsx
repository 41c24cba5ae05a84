import * as monaco from 'monaco-editor/editor';
import { useEffect, useState } from 'react';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import type { Underline } from '../text/underlines.ts';
import { useUnderlines } from '../text/underlines.ts';

type Instance = monaco.editor.IStandaloneCodeEditor;

/** The owner of their markers. */
export const PROBLEM_MARKERS = 'problems';

/** Underlines and tints the fields. Returns a function that removes the marks. */
function mark(editor: Instance, underlines: readonly Underline[]): () => void {
  const model = editor.getModel();
  if (!model) return () => undefined;
  const markers = underlines.map(({ line, column, endColumn, tone, sentence }) => ({
    ...new monaco.Range(line, column, line, endColumn).toJSON(),
    severity: tone === 'red' ? monaco.MarkerSeverity.Error : monaco.MarkerSeverity.Warning,
    message: sentence,
  }));
  monaco.editor.setModelMarkers(model, PROBLEM_MARKERS, markers);
  const tints = editor.createDecorationsCollection(
    underlines.map(({ line, tone }) => {
      const className = `problem-line ${tone}`;
      const options = { isWholeLine: true, className, marginClassName: className };
      return { range: new monaco.Range(line, 1, line, 1), options };
    }),
  );
  return () => {
    monaco.editor.setModelMarkers(model, PROBLEM_MARKERS, []);
    tints.clear();
  };
}

/** Marks the problems of the active file in Monaco, with their numbers over its gutter. */
export function ProblemMarks({
  editor,
}: {
  readonly editor: React.RefObject<Instance | undefined>;
}) {
  const underlines = useUnderlines();
  const [tops, setTops] = useState<readonly number[]>([]);
  useEffect(() => {
    const made = editor.current;
    if (!made || underlines.length === 0) return undefined;
    const place = (): void =>
      setTops(underlines.map((u) => made.getTopForLineNumber(u.line) - made.getScrollTop()));
    place();
    const unmark = mark(made, underlines);
    const listeners = [made.onDidScrollChange(place), made.onDidContentSizeChange(place)];
    return () => {
      unmark();
      for (const listener of listeners) listener.dispose();
    };
  }, [editor, underlines]);
  return (
    <div className="problem-gutters overlay">
      {underlines.toReversed().map(({ n, tone, sentence }, i) => (
        <span key={n} className="problem-gutter" style={{ top: tops.at(-1 - i) }} title={sentence}>
          <ProblemNumber n={n} tone={tone} />
        </span>
      ))}
    </div>
  );
}
