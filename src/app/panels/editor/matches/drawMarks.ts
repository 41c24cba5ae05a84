import * as monaco from 'monaco-editor/editor';
import { parseMarkup } from '../../../../protocol/markup.ts';
import type { CodeEditor } from './caretEditor.ts';
import type { Mark } from './Mark.ts';
import { wordsFor } from './wordsFor.ts';

const stickiness = monaco.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges;

function decorationsOf(editor: CodeEditor, { place, text, differs }: Mark) {
  const { line, column } = place!;
  const between = (start: number, end: number) =>
    new monaco.Range(line, column + start, line, column + end);
  const range = between(0, text.length);
  const isSelected = editor.getSelection()?.intersectRanges(range)?.isEmpty() === false;
  const className = isSelected ? 'match-box' : 'match-box match-fill';
  const whole = { range, options: { className, inlineClassName: 'match-text', stickiness } };
  const options = { inlineClassName: 'match-difference', stickiness };
  return differs ? [whole, { range: between(...differs), options }] : [whole];
}

/** A widget is no part of its line, so it neither wraps the line nor moves the caret. */
function wordsAfter(
  editor: CodeEditor,
  lineNumber: number,
  mark: Mark,
): monaco.editor.IContentWidget {
  const node = document.createElement('div');
  node.className = 'match-words';
  node.ariaHidden = 'true';
  const sentence = node.appendChild(document.createElement('span'));
  for (const { isBold, spans } of parseMarkup(wordsFor(mark))) {
    const phrase = sentence.appendChild(document.createElement(isBold ? 'b' : 'span'));
    phrase.append(...spans.map(({ text }) => text));
  }
  const position = { lineNumber, column: editor.getModel()!.getLineMaxColumn(lineNumber) };
  return {
    getId: () => `match-words-${lineNumber}`,
    getDomNode: () => node,
    getPosition: () => ({
      position,
      preference: [monaco.editor.ContentWidgetPositionPreference.EXACT],
    }),
    afterRender(_, at) {
      const edge = editor.getLayoutInfo().contentWidth + editor.getScrollLeft();
      node.style.width = `${Math.max(edge - (at?.left ?? 0), 0)}px`;
    },
  };
}

/** Draws the marks of the open file. Returns a function that removes them. */
export function drawMarks(editor: CodeEditor, marks: readonly Mark[]): () => void {
  const decorations = editor.createDecorationsCollection(
    marks.flatMap((mark) => decorationsOf(editor, mark)),
  );
  const byLine = new Map(marks.toReversed().map((mark) => [mark.place!.line, mark]));
  // A lesson has its own words after the line of its task.
  const isTask = (line: number) =>
    editor
      .getLineDecorations(line)
      ?.some(({ options }) => options.className?.includes('task-line'));
  const widgets = [...byLine]
    .filter(([line]) => !isTask(line))
    .map(([line, mark]) => wordsAfter(editor, line, mark));
  for (const widget of widgets) editor.addContentWidget(widget);
  return () => {
    decorations.clear();
    for (const widget of widgets) editor.removeContentWidget(widget);
  };
}
