import * as monaco from 'monaco-editor/editor';

/** Replaces only the lines that differ, so that the caret stays where it is and Undo scrolls to them. */
export function replaceText(model: monaco.editor.ITextModel, text: string): void {
  const [old, lines] = [model.getLinesContent(), text.split(/\r\n?|\n/)];
  // At least one line of each is part of the edit.
  const most = Math.min(old.length, lines.length) - 1;
  let [above, below] = [0, 0];
  while (above < most && old[above] === lines[above]) above++;
  while (above + below < most && old.at(-1 - below) === lines.at(-1 - below)) below++;
  const last = old.length - below;
  const range = new monaco.Range(above + 1, 1, last, model.getLineMaxColumn(last));
  const caret = [monaco.Selection.fromPositions(range.getEndPosition())];
  const edit = { range, text: lines.slice(above, lines.length - below).join('\n') };
  model.pushEditOperations(caret, [edit], () => null);
}
