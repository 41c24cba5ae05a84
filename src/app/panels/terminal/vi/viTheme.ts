import { Prec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

const mixed = (token: string, percent: number): string =>
  `color-mix(in srgb, var(${token}) ${percent}%, transparent)`;

/** The page's colours and type for CodeMirror, whose own rules beat those of a stylesheet. */
export const viTheme = Prec.highest(
  EditorView.theme({
    '&': { height: '100%' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { font: 'inherit', scrollbarWidth: 'thin' },
    '.cm-content': { padding: '0', wordBreak: 'break-all' },
    '.cm-line': { padding: '0 var(--s-4)' },
    '.cm-activeLine': { background: mixed('--ink-3', 10) },
    '.cm-gutters': { border: '0', background: 'var(--panel)', color: 'var(--ink-3)' },
    '.cm-cursor': { borderLeft: '2px solid var(--ink-1)' },
    '.cm-selectionBackground': { background: `${mixed('--api', 25)} !important` },
    '.cm-searchMatch': { background: `${mixed('--wait-fill', 35)} !important` },
    '&.cm-focused .cm-scroller .cm-fat-cursor': {
      background: 'var(--ink-1)',
      color: 'var(--panel) !important',
    },
    '&:not(.cm-focused) .cm-scroller .cm-fat-cursor': { outline: '1px solid var(--ink-3)' },
    '.cm-panels': { border: '0', background: 'none', color: 'inherit' },
    '.cm-vim-panel': { padding: '0', font: 'inherit' },
    '.cm-vim-panel span': { fontFamily: 'inherit !important' },
    '.cm-vim-panel span + span': { color: 'var(--ink-3) !important' },
    '.cm-vim-panel input': { minWidth: '0', padding: '0' },
  }),
);
