import { Facet } from '@codemirror/state';
import type { CodeMirror, ExParams } from '@replit/codemirror-vim';
import { Vim } from '@replit/codemirror-vim';
import { withView } from './draftCommands.ts';
import { defineGlobalCommands } from './globalCommand.ts';
import { safeSubstitute } from './safeSubstitute.ts';
import type { VimOptions } from './vimOptions.ts';
import { shiftWidth } from './vimOptions.ts';

/** The first and the last line of a command's range, from 1. */
export type Lines = readonly [number, number];

/** What Vim's commands need of their editor. */
export interface VimHost {
  readonly options: VimOptions;
  /** Saves the text, under another name if one is given. Returns whether that worked. */
  write(name?: string, force?: boolean, lines?: Lines): boolean;
  quit(force: boolean): void;
  /** Saves if there are changes, and closes. */
  exit(name?: string, force?: boolean, lines?: Lines): void;
  /** Returns to the saved text. */
  revert(): void;
  set(words: string): void;
  say(text: string, isError?: boolean): void;
}

/** Gives the commands, which all editors of the page share, the host of theirs. */
export const vimHost = Facet.define<VimHost>();

/** An Ex command: its host, whether `!` follows its name, its argument, and its range if it has one. */
type ExCommand = (host: VimHost, force: boolean, argument: string, lines?: Lines) => void;

/** Returns a command that gets the name of the file to write; undefined for the open one. */
function writing(
  act: (host: VimHost, name: string | undefined, force: boolean, lines?: Lines) => unknown,
): ExCommand {
  return (host, force, name, lines) => {
    if (name === '' || name === '!sudo tee %') act(host, undefined, force, lines);
    else if (name.startsWith('!')) host.say('not modelled: shell commands within the editor', true);
    else if (name.startsWith('>')) host.say('not modelled: appending with :w >>', true);
    else act(host, name, force, lines);
  };
}

const writeAndQuit = writing((host, ...how) => host.write(...how) && host.quit(true));

/** The commands that the library leaves to its user, by their short and whole names. */
const COMMANDS: Readonly<Record<string, ExCommand>> = {
  'w write': writing((host, ...how) => host.write(...how)),
  'wq wq': writeAndQuit,
  'wqa wqall': writeAndQuit,
  'x xit': writing((host, ...how) => host.exit(...how)),
  'q quit': (host, force) => host.quit(force),
  'qa qall': (host, force) => host.quit(force),
  'se set': (host, _, words) => host.set(words),
  'e edit': (host, force, name) =>
    force && name === '' ? host.revert() : host.say('not modelled: :edit other than :e!', true),
};

function hostOf(cm: unknown): VimHost {
  return (cm as CodeMirror).cm6.state.facet(vimHost)[0]!;
}

for (const [names, command] of Object.entries(COMMANDS)) {
  const [short, name] = names.split(' ');
  Vim.defineEx(name!, short, (cm, { argString = '', line, lineEnd = line }: Partial<ExParams>) => {
    const lines = line === undefined ? undefined : ([line + 1, lineEnd! + 1] as const);
    const argument = argString.replace(/^!/, '').trim();
    withView(cm, () => command(hostOf(cm), argString.startsWith('!'), argument, lines));
  });
}
for (const sign of ['>', '<']) {
  Vim.defineEx(sign, sign, (cm, { selectionLine: first, selectionLineEnd: last = first }) => {
    cm.setCursor(Math.min(first, last), 0);
    for (const key of `${Math.abs(last - first) + 1}${sign}${sign}`) Vim.handleKey(cm, key, 'user');
  });
}
defineGlobalCommands();
Vim.defineAction('exit', (cm) => withView(cm, () => hostOf(cm).exit()));
Vim.defineAction('discard', (cm) => withView(cm, () => hostOf(cm).quit(true)));
Vim.mapCommand('ZZ', 'action', 'exit', {}, { context: 'normal' });
Vim.mapCommand('ZQ', 'action', 'discard', {}, { context: 'normal' });
Vim.setOption('pcre', false);

/** The library always searches as with `ignorecase` and `smartcase`. Returns the query that Vim would use. */
function withCase(query: RegExp, { ignorecase, smartcase }: VimOptions): RegExp {
  const typed = Vim.getRegisterController().getRegister('/').toString();
  const hasFlag = /[^\\]\/\w*i\w*$/.test(typed);
  const ignoreCase = hasFlag || (ignorecase && (!smartcase || query.ignoreCase));
  return { source: query.source, ignoreCase, flags: ignoreCase ? 'im' : 'm' } as RegExp;
}

function vimMessage(text: string): string {
  return text
    .replace(/^No match(?: found|es for) \/(.*)\/\w*$/, 'E486: Pattern not found: $1')
    .replace(/^Not an editor command ":(.*)"$/, 'E492: Not an editor command: $1');
}

/** Makes an editor of the library behave as Vim where it does not, and passes its messages to the host. */
export function adjustVim(cm: CodeMirror, promptLabel: () => string): void {
  const host = hostOf(cm);
  const search = cm.getSearchCursor.bind(cm);
  const highlight = cm.addOverlay.bind(cm);
  const option = cm.getOption.bind(cm) as (name: string) => unknown;
  const prompt = cm.openDialog.bind(cm);
  cm.getSearchCursor = (query, at) => search(withCase(query, host.options), at);
  cm.addOverlay = ({ query }) => highlight({ query: withCase(query, host.options) });
  // The library shifts a visual block by this option.
  cm.getOption = ((name: string) =>
    name === 'tabSize' ? shiftWidth(host.options) : option(name)) as CodeMirror['getOption'];
  cm.openDialog = (template, onEnter, options) => {
    host.say('');
    template.querySelector('input')?.setAttribute('aria-label', promptLabel());
    // A search names the library's syntax beside its field.
    if (/^[/?]/.test(template.textContent)) template.querySelector('span + span')?.remove();
    const isEx = template.textContent.startsWith(':');
    return prompt(
      template,
      (line: string) => onEnter?.(isEx ? safeSubstitute(line) : line),
      options,
    );
  };
  cm.openNotification = (template) => {
    const text = vimMessage(template.textContent ?? '');
    host.say(text, /^E\d+:|^Invalid/.test(text));
    return () => undefined;
  };
}
