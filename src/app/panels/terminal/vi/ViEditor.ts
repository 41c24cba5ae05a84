import { history, historyKeymap, standardKeymap } from '@codemirror/commands';
import type { Text } from '@codemirror/state';
import { Compartment, EditorState } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, keymap, panels } from '@codemirror/view';
import { getCM, vim, Vim } from '@replit/codemirror-vim';
import { translate } from '../../../base/kit/translate.ts';
import { guardLeaving } from '../guardLeaving.ts';
import type { Editing } from '../TerminalSession.ts';
import { draftCommands } from './draftCommands.ts';
import { hintAtHangul, withHangulHint } from './hangulHint.ts';
import { optionEffects } from './optionEffects.ts';
import { undoByCommand } from './undoByCommand.ts';
import type { Lines, VimHost } from './vimKeys.ts';
import { adjustVim, vimHost } from './vimKeys.ts';
import type { VimOptions } from './vimOptions.ts';
import { optionsOf, setOptions } from './vimOptions.ts';
import { createViStatus } from './viStatus.ts';
import { viTheme } from './viTheme.ts';
import { yamlColours } from './yamlColours.ts';

/** Files of YAML, and kubeconfigs. */
const YAML_NAME = /(?:\.ya?ml|\.conf|\bconfig)$/;

/** What edits need in the view and in the draft of a command. */
const EDITING = [EditorState.allowMultipleSelections.of(true), keymap.of(standardKeymap)];

const SUB_MODES: Readonly<Record<string, string>> = { linewise: ' LINE', blockwise: ' BLOCK' };

function scrolledOf({ scrollTop, scrollHeight, clientHeight }: HTMLElement): string {
  const range = scrollHeight - clientHeight;
  if (range < 1) return 'All';
  if (scrollTop < 1) return 'Top';
  return range - scrollTop < 5 ? 'Bot' : `${Math.floor((100 * scrollTop) / range)}%`;
}

function sizeOf(text: string): string {
  return `${text.split('\n').length - 1}L, ${new Blob([text]).size}B`;
}

/** The editor of one file. It outlives its component, so that text and caret stay while another panel is shown. */
export class ViEditor implements VimHost {
  readonly view: EditorView;
  /** Holds the prompt of `:` and `/`. */
  readonly commandLine = document.createElement('div');
  readonly status = createViStatus();
  options: VimOptions;
  readonly #editing: Editing;
  readonly #keys = new Compartment();
  readonly #effects = new Compartment();
  #saved: { readonly doc: Text; readonly fileformat: string };

  constructor(editing: Editing, hasVimKeys: boolean) {
    const { name, text, vimrc } = editing.file;
    const fileformat = text?.includes('\r\n') ? 'dos' : 'unix';
    this.#editing = editing;
    this.options = { ...optionsOf(vimrc), fileformat };
    this.view = new EditorView({
      doc: text?.replace(/\r?\n$/, '') ?? '',
      extensions: [
        this.#keys.of([]),
        this.#effects.of(optionEffects(this.options)),
        vimHost.of(this),
        viTheme,
        history(),
        drawSelection(),
        highlightActiveLine(),
        EDITING,
        keymap.of(historyKeymap),
        panels({ bottomContainer: this.commandLine }),
        YAML_NAME.test(name) ? yamlColours : [],
        EditorView.contentAttributes.of(() => ({
          'aria-label': translate('vi:text', { name }),
          'aria-description': translate('vi:focusOut'),
          tabindex: '0',
        })),
        EditorView.updateListener.of(({ docChanged }) => {
          this.#report();
          if (docChanged) editing.onEdit();
        }),
        EditorView.domEventObservers({ scroll: () => this.#report() }),
      ],
    });
    const { doc } = this.view.state;
    this.#saved = { doc, fileformat };
    const line = doc.line(Math.max(1, Math.min(editing.file.line, doc.lines)));
    this.view.dispatch({ selection: { anchor: line.from + Math.max(0, line.text.search(/\S/)) } });
    this.setVimKeys(hasVimKeys);
    this.say(`"${name}" ${text === undefined ? '[New]' : sizeOf(text)}`);
    editing.unsaved = () =>
      this.#isModified ? this.#text(1, this.view.state.doc.lines) : undefined;
    guardLeaving(() => this.#isModified, editing.closed);
    editing.closed.addEventListener('abort', () => this.view.destroy());
  }

  /** Switches between Vim's keys and plain ones. */
  setVimKeys(hasVimKeys: boolean): void {
    this.view.dispatch({
      effects: this.#keys.reconfigure(hasVimKeys ? [vim(), undoByCommand()] : []),
    });
    this.status.show({ hasVimKeys, mode: '' });
    const cm = getCM(this.view);
    if (!cm) return;
    adjustVim(cm, () => translate('vi:command'));
    draftCommands(cm, () => [optionEffects(this.options), EDITING]);
    hintAtHangul(cm, this.status);
    cm.on('vim-mode-change', ({ mode, subMode = '' }: { mode: string; subMode?: string }) => {
      if (mode === 'normal') return this.status.show({ mode: '' });
      const paste = mode === 'insert' && this.options.paste ? ' (paste)' : '';
      const shown = mode.toUpperCase() + (SUB_MODES[subMode] ?? '') + paste;
      this.status.show({ mode: shown, message: '' });
    });
  }

  /** Does what a key of Vim does: `i`, `<Esc>`. */
  press(key: string): void {
    const cm = getCM(this.view);
    if (cm) Vim.handleKey(cm, key, 'user');
  }

  write(name = this.#editing.file.name, force = false, lines?: Lines): boolean {
    const { file } = this.#editing;
    const { doc } = this.view.state;
    const { fileformat } = this.options;
    const [first, last] = lines ?? [1, doc.lines];
    const isWhole = first <= 1 && last === doc.lines;
    if (first > last || last > doc.lines) return this.#refuse('E16: Invalid range');
    if (!isWhole && name === file.name && !force)
      return this.#refuse('E140: Use ! to write partial buffer');
    const text = this.#text(first, last);
    try {
      if (name !== file.name && !force && file.exists(name))
        return this.#refuse('E13: File exists (add ! to override)');
      if (name === file.name && !force && file.hasChanged())
        return this.#refuse(translate('vi:changed'));
      file.write(text, name);
    } catch (error) {
      return this.#refuse(`E212: Can't open file for writing: ${(error as Error).message}`);
    }
    if (name === file.name && isWhole) this.#saved = { doc, fileformat };
    this.say(`"${name}" ${sizeOf(text)} written`);
    this.#report();
    this.#editing.onEdit();
    return true;
  }

  quit(force: boolean): void {
    if (this.#isModified && !force)
      this.say('E37: No write since last change (add ! to override)', true);
    // The library uses its editor until the key has been handled.
    else queueMicrotask(this.#editing.close);
  }

  exit(name?: string, force?: boolean, lines?: Lines): void {
    if (!this.#isModified || this.write(name, force, lines)) this.quit(true);
  }

  revert(): void {
    const changes = { from: 0, to: this.view.state.doc.length, insert: this.#saved.doc };
    this.view.dispatch({ changes, selection: { anchor: 0 } });
  }

  set(words: string): void {
    const { options, shown, error } = setOptions(this.options, words);
    this.options = options;
    this.view.dispatch({ effects: this.#effects.reconfigure(optionEffects(options)) });
    this.say(error ?? shown, error !== undefined);
  }

  say(message: string, isError = false): void {
    this.status.show({ message: withHangulHint(message), isError });
  }

  #refuse(message: string): false {
    this.say(message, true);
    return false;
  }

  /** Returns lines as the file gets them. */
  #text(first: number, last: number): string {
    const { doc } = this.view.state;
    const end = this.options.fileformat === 'dos' ? '\r\n' : '\n';
    const [from, to] = [doc.line(Math.max(1, first)).from, doc.line(last).to];
    return doc.length === 0 ? '' : doc.sliceString(from, to, end) + end;
  }

  get #isModified(): boolean {
    const { doc, fileformat } = this.#saved;
    return fileformat !== this.options.fileformat || !doc.eq(this.view.state.doc);
  }

  #report(): void {
    const { state, scrollDOM } = this.view;
    const { head } = state.selection.main;
    const line = state.doc.lineAt(head);
    const caret = `${line.number},${head - line.from + 1}`;
    this.status.show({ isModified: this.#isModified, caret, scrolled: scrolledOf(scrollDOM) });
  }
}
