import { indentService, indentUnit } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { countColumn, EditorState } from '@codemirror/state';
import { EditorView, highlightWhitespace, keymap, lineNumbers } from '@codemirror/view';
import { getCM } from '@replit/codemirror-vim';
import type { VimOptions } from './vimOptions.ts';
import { shiftWidth, tabText } from './vimOptions.ts';

function typeTab(view: EditorView, options: VimOptions): boolean {
  if (getCM(view)?.state.vim?.insertMode === false) return true;
  const { head } = view.state.selection.main;
  const line = view.state.doc.lineAt(head);
  const text = tabText(options, countColumn(line.text, options.tabstop, head - line.from));
  view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type' });
  return true;
}

/** Returns the extensions that give Vim's options their effect. */
export function optionEffects(o: VimOptions): Extension {
  const shiftsByTabs = !o.expandtab && shiftWidth(o) === o.tabstop;
  return [
    EditorState.tabSize.of(o.tabstop),
    indentUnit.of(shiftsByTabs ? '\t' : ' '.repeat(shiftWidth(o))),
    keymap.of([{ key: 'Tab', run: (view) => typeTab(view, o) }]),
    o.autoindent && !o.paste ? [] : indentService.of(() => 0),
    o.number ? lineNumbers() : [],
    o.list ? highlightWhitespace() : [],
    o.wrap ? EditorView.lineWrapping : [],
  ];
}
