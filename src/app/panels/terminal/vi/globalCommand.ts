import type { ViewUpdate } from '@codemirror/view';
import type { CodeMirrorV, ExParams } from '@replit/codemirror-vim';
import { Vim } from '@replit/codemirror-vim';
import { MarkedLines } from './MarkedLines.ts';

/** The argument of `:global`: a bang, the pattern and the command. */
const ARGUMENT = /^(!?)\s*\/((?:\\.|[^\\/])*)\/(.+)$/;

/** A substitution in the current line, and one that asks before each replacement. */
const SUBSTITUTES = /^\s*s(?:ubstitute)?\W/;
const ASKS = /^\s*s(?:ubstitute)?(\W)(?:(?:\\.|(?!\1)[^\\])*\1){2}\w*c/;

/** The library's table of commands, which it passes to each of them as `this`. */
interface Commands {
  global(cm: CodeMirrorV, params: Partial<ExParams>): void;
}

/** Returns the pattern as the library translates it, or undefined if it has reported a mistake. */
function queryOf(commands: Commands, cm: CodeMirrorV, pattern: string): RegExp | undefined {
  const shared = Vim.getVimGlobalState_() as { query?: RegExp | undefined };
  const last = shared.query;
  if (pattern !== '') shared.query = undefined;
  // Over an empty range, the library's command only stores its pattern.
  commands.global(cm, { commandName: 'global', argString: `/${pattern}/`, line: 1, lineEnd: -1 });
  const { query } = shared;
  shared.query ??= last;
  return query;
}

/**
 * Makes searches skip the lines in which the last one found nothing. A substitution in one line
 * otherwise reads all later lines, again and again.
 */
function rememberMisses(cm: CodeMirrorV): void {
  const search = cm.getSearchCursor.bind(cm);
  // Lines are counted from the end, so that edits above them do not move them.
  let matchFromEnd = Infinity;
  cm.getSearchCursor = (query, from) => {
    const last = cm.lastLine();
    if (last - from.line <= matchFromEnd) {
      const ahead = search(query, from);
      matchFromEnd = ahead.findNext() ? last - ahead.from()!.line : -1;
    }
    return search(query, last - from.line === matchFromEnd ? from : { line: last + 1, ch: 0 });
  };
}

function runOnEach(cm: CodeMirrorV, lines: MarkedLines, command: string): void {
  const search = cm.getSearchCursor.bind(cm);
  if (SUBSTITUTES.test(command)) rememberMisses(cm);
  try {
    for (let start = lines.take(); start !== undefined; start = lines.take()) {
      const { line, ch } = cm.posFromIndex(start);
      // The line was joined to the one before.
      if (ch > 0) continue;
      const updates: ViewUpdate[] = [];
      cm.$lineHandleChanges = updates;
      Vim.handleEx(cm, `${line + 1}${command}`);
      for (const { changes } of updates) lines.follow(changes);
    }
  } finally {
    cm.releaseLineHandles();
    cm.getSearchCursor = search;
  }
}

/** Runs `:global` or `:vglobal` in a loop. The library's recursion overflows the stack in a large file. */
function runGlobal(this: Commands, cm: CodeMirrorV, params: ExParams): void {
  const [, bang, pattern = '', command] = ARGUMENT.exec(params.argString ?? '') ?? [];
  // The library lists the lines if there is no command, and waits for answers.
  if (command === undefined || ASKS.test(command)) return this.global(cm, params);
  const query = queryOf(this, cm, pattern);
  if (!query) return;
  const isInverted = bang === '!' || params.commandName.startsWith('v');
  const { line: first = 0, lineEnd: last = params.line ?? cm.lastLine() } =
    params as Partial<ExParams>;
  const starts: number[] = [];
  for (let line = first; line <= Math.min(last, cm.lastLine()); line++)
    if (query.test(cm.getLine(line)) !== isInverted) starts.push(cm.indexFromPos({ line, ch: 0 }));
  runOnEach(cm, new MarkedLines(starts), command);
}

/** Replaces `:global` and `:vglobal`. The names are longer, so that the library's command stays in its table. */
export function defineGlobalCommands(): void {
  Vim.defineEx('globalInLoop', 'g', runGlobal);
  Vim.defineEx('vglobalInLoop', 'v', runGlobal);
}
