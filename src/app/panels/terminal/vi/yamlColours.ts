import type { Range } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { Decoration, ViewPlugin } from '@codemirror/view';
import { lineParts } from '../../../../clients/kubectl/manifest/lineParts.ts';

const KEY = Decoration.mark({ class: 'yaml-key' });
const COMMENT = Decoration.mark({ class: 'yaml-comment' });

function marksOf({ state, viewport }: EditorView) {
  const marks: Range<Decoration>[] = [];
  for (let at = viewport.from; at <= viewport.to;) {
    const { from, to, text } = state.doc.lineAt(at);
    const { lead, key, comment } = lineParts(text);
    if (key !== '') marks.push(KEY.range(from + lead.length, from + lead.length + key.length));
    if (comment !== '') marks.push(COMMENT.range(to - comment.length, to));
    at = to + 1;
  }
  return Decoration.set(marks);
}

/** Colours keys and comments, as the page's editor does. */
export const yamlColours = ViewPlugin.define(
  (view) => ({
    marks: marksOf(view),
    update({ docChanged, viewportChanged }) {
      if (docChanged || viewportChanged) this.marks = marksOf(view);
    },
  }),
  { decorations: (plugin) => plugin.marks },
);
