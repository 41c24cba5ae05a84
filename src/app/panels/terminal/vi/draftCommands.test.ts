import { history, undoDepth } from '@codemirror/commands';
import type { TransactionSpec } from '@codemirror/state';
import { EditorState, Transaction } from '@codemirror/state';
import type { EditorView, ViewUpdate } from '@codemirror/view';
import type { CodeMirrorV } from '@replit/codemirror-vim';
import { CodeMirror, Vim } from '@replit/codemirror-vim';
import { describe, expect, it, vi } from 'vitest';
import { draftCommands } from './draftCommands.ts';
import { defineGlobalCommands } from './globalCommand.ts';

// The library builds an element for each message.
vi.stubGlobal('document', {
  createElement: () => ({ style: {}, appendChild: () => undefined, setAttribute: () => undefined }),
  createTextNode: () => ({}),
});
Vim.setOption('pcre', false);
defineGlobalCommands();

/** Vim on a view without a screen, which counts its transactions. */
class Editor {
  state: EditorState;
  transactions = 0;
  edits = 0;
  readonly hasFocus = true;
  readonly contentDOM = new EventTarget();
  readonly #cm = new CodeMirror(this as unknown as EditorView);

  constructor(lines: readonly string[]) {
    this.state = EditorState.create({ doc: lines.join('\n'), extensions: history() });
    this.#cm.openNotification = () => () => undefined;
    Vim.enterVimMode(this.#cm);
    draftCommands(this.#cm, () => []);
  }

  readonly dispatch = (spec: TransactionSpec | Transaction): void => {
    const transaction = spec instanceof Transaction ? spec : this.state.update(spec);
    this.state = transaction.state;
    this.transactions++;
    if (!transaction.docChanged) return;
    this.edits++;
    this.#cm.onChange({ changes: transaction.changes } as ViewUpdate);
  };

  /** Runs Ex commands and keys, and returns the lines. */
  run(...commands: readonly string[]): readonly string[] {
    for (const command of commands) {
      if (command.startsWith(':')) Vim.handleEx(this.#cm as CodeMirrorV, command.slice(1));
      else for (const key of command) Vim.handleKey(this.#cm, key, 'user');
    }
    return this.state.doc.toJSON();
  }
}

describe('a command on 1,000 lines', () => {
  const LINES = Array.from({ length: 1000 }, (_, index) => `some ${index}`);
  const odd = LINES.filter((line) => /[13579]$/.test(line));
  const replaced = LINES.map((line) => line.replace('some', 'any'));

  it.each([
    [':%s/some/any/', replaced],
    [':g/some/s//any/', replaced],
    [':g/some/s/999/last/', LINES.with(999, 'some last')],
    [':g/[02468]$/d', odd],
    [':v/[13579]$/d', odd],
    [':%normal A;', LINES.map((line) => `${line};`)],
    [':g/some/normal cwany', replaced],
    [':%d', ['']],
    [':sort! n', LINES.toReversed()],
    ['>G', LINES.map((line) => `  ${line}`)],
    ['1000J', [LINES.join(' ')]],
  ])('%s is one change and one step of undo', (command, expected) => {
    const editor = new Editor(LINES);
    expect(editor.run(command)).toEqual(expected);
    expect([editor.edits, undoDepth(editor.state)]).toEqual([1, 1]);
    expect(editor.transactions).toBeLessThan(4);
    expect(editor.run('u')).toEqual(LINES);
    expect(editor.run(':redo')).toEqual(expected);
  });
});

it.each([
  [[':g/a/s/1/x/'], 'ax b1 a2 ax'],
  [[':g/a/s/a/x\\ry/'], 'x y1 b1 x y2 x y1'],
  [[':g!/a/s/1/x/'], 'a1 bx a2 a1'],
  [[':2,3global/a/d'], 'a1 b1 a1'],
  [[':1g/a/d'], 'b1 a2 a1'],
  [[':g/^a\\(1\\|3\\)/normal x'], '1 b1 a2 1'],
  [[':g/a/normal yyGp'], 'a1 b1 a2 a1 a1 a2 a1'],
  [[':g/1\\|2/normal gJ'], 'a1b1 a2a1'],
  [[':1,2g/1/,+1d'], 'a2 a1'],
  [[':s/b/c/', ':g/\\(/d'], 'a1 b1 a2 a1'],
  [[':3', 'ma', ':1,2s/1/long/', '`ax'], 'along blong 2 a1'],
  [[':normal xu'], 'a1 b1 a2 a1'],
])('%j gives %s', (commands, expected) => {
  expect(new Editor(['a1', 'b1', 'a2', 'a1']).run(...commands).join(' ')).toBe(expected);
});
