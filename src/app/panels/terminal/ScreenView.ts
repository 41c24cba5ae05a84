import { splitKeys, LineEditor } from '../../../clients/terminal/LineEditor.ts';
import { textWidth } from '../../../clients/terminal/textWidth.ts';
import { inPageLanguage } from './inPageLanguage.ts';
import { toneOf } from './toneOf.ts';
import type { Change, TerminalSession } from './TerminalSession.ts';
import { withoutEscapes } from './withoutEscapes.ts';

/** Where a view writes: xterm, or a recorder in tests. */
export interface Screen {
  readonly cols: number;
  readonly rows: number;
  write(data: string, onDrawn: () => void): void;
}

const DIM = '\x1b[2m';
const COLOURS = { input: '', out: '', err: '\x1b[31m', hint: '\x1b[33m', note: DIM };
const PROMPT = '\x1b[1;34m';
const RESET = '\x1b[0m';
const CLEAR = '\x1b[H\x1b[2J\x1b[3J\r';

/** When output comes faster than the screen draws it, its oldest part is dropped. In characters. */
const UNDRAWN_MAX = 20_000;
const BACKLOG_MAX = 200_000;

const COMPLETIONS_SHOWN = 150;

const move = (count: number, direction: 'A' | 'C'): string =>
  count > 0 ? `\x1b[${count}${direction}` : '';

const TAB_WIDTH = 8;

/** Returns the width of the last line, after a text has been added to a line of some width. */
function widthAfter(width: number, text: string): number {
  const start = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1;
  const [first = 0, ...others] = withoutEscapes(text.slice(start)).split('\t').map(textWidth);
  const afterTab = (sum: number, more: number): number =>
    sum - (sum % TAB_WIDTH) + TAB_WIDTH + more;
  return others.reduce(afterTab, (start > 0 ? 0 : width) + first);
}

function commonPrefix(words: readonly string[]): string {
  let prefix = words[0] ?? '';
  for (const w of words) while (!w.startsWith(prefix)) prefix = prefix.slice(0, -1);
  return prefix;
}

/** Shows a session on a grid of characters and edits its next line. */
export class ScreenView {
  readonly #unsubscribe: () => void;
  readonly #session: TerminalSession;
  readonly #screen: Screen;
  readonly #editor: LineEditor;
  /** Erases the drawn line, and leaves the cursor where the output ended. */
  #erase = '';
  /** The width of the output's unfinished last line. */
  #outputWidth = 0;
  #undrawn = 0;
  #backlog = '';
  /** Keys wait for the completion before them. */
  #typing = Promise.resolve();

  constructor(session: TerminalSession, screen: Screen) {
    this.#session = session;
    this.#screen = screen;
    this.#editor = new LineEditor(() => session.history);
    this.#editor.insert(session.draft);
    for (const entry of session.entries) this.#show(entry);
    this.#draw();
    this.#unsubscribe = session.subscribe((change) => {
      this.#show(change);
      this.#draw();
    });
  }

  /** The line that is being typed. */
  get line(): string {
    return this.#editor.text;
  }

  /** Detaches the view; the session continues. */
  close(): void {
    this.#unsubscribe();
    this.#backlog = '';
  }

  /** Takes a key or a pasted text. */
  type(data: string): Promise<void> {
    return (this.#typing = this.#typing.then(async () => {
      const keys = splitKeys(data);
      if (keys.length > 1 && keys.every((k) => (k >= ' ' && k !== '\x7f') || /^\s/.test(k)))
        this.#paste(data);
      else for (const key of keys) await this.#key(key);
      this.#draw();
    }));
  }

  /** Tabs in a pasted text do not complete. Its last line waits for Enter. */
  #paste(text: string): void {
    const lines = text.split(/\r\n?|\n/);
    const last = lines.pop()!;
    this.#editor.insert(lines[0] ?? '');
    if (lines.length > 0) this.#session.enter([this.#editor.take(), ...lines.slice(1)].join('\n'));
    this.#editor.insert(last);
  }

  async #key(key: string): Promise<void> {
    const session = this.#session;
    const { did } = this.#editor.key(key);
    if (did === 'enter') session.enter(this.#editor.take());
    else if (did === 'cancel') session.interrupt(this.#editor.take());
    else if (did === 'end') session.endInput();
    else if (did === 'clear') session.clear();
    else if (did === 'complete' && session.prompt === '> ') this.#editor.insert('  ');
    else if (
      did === 'complete' &&
      (!session.isRunning || session.prompt === undefined || session.shell.logins.length > 0)
    )
      await this.#complete();
  }

  /** Inserts what all completions have in common, or lists them. */
  async #complete(): Promise<void> {
    const { typed, words } = await this.#session.shell.complete(this.#editor.before);
    const more = commonPrefix(words).slice(typed.length);
    this.#editor.insert(words.length === 1 && !/[=/]$/.test(words[0]!) ? `${more} ` : more);
    if (more !== '' || words.length < 2) return;
    const omitted = words.length - COMPLETIONS_SHOWN;
    const shown = omitted > 0 ? [...words.slice(0, COMPLETIONS_SHOWN), `… +${omitted}`] : words;
    const width = Math.max(...shown.map(textWidth)) + 2;
    const perRow = Math.max(1, Math.floor(this.#screen.cols / width));
    const cells = shown.map((w, i) => ((i + 1) % perRow === 0 ? `${w}\n` : w.padEnd(width)));
    this.#print(`${DIM}${cells.join('').trimEnd()}${RESET}\n`);
  }

  #show(change: Change): void {
    if (change === 'clear') this.#print(CLEAR);
    const below = this.#screen.rows - 1;
    if (change === 'scroll') this.#write('\n'.repeat(below) + move(below, 'A'));
    if (change === 'proposal' && this.line === '') this.#editor.insert(this.#session.draft);
    if (typeof change === 'string') return;
    const colour = COLOURS[toneOf(change)];
    const text = inPageLanguage(change);
    this.#print(
      colour
        ? colour + text + RESET
        : (change.prompt && `\r${PROMPT}${change.prompt}${RESET}`) + text,
    );
  }

  #print(output: string): void {
    this.#outputWidth = widthAfter(this.#outputWidth, output);
    this.#write(output);
  }

  /** Writes text in place of the drawn line. */
  #write(text: string): void {
    this.#backlog += this.#erase + text.replaceAll('\n', '\r\n');
    this.#erase = '';
    if (this.#backlog.length > 2 * BACKLOG_MAX) this.#backlog = this.#backlog.slice(-BACKLOG_MAX);
    this.#flush();
  }

  #flush(): void {
    const data = this.#backlog;
    if (data === '' || this.#undrawn > UNDRAWN_MAX) return;
    this.#backlog = '';
    this.#undrawn += data.length;
    this.#screen.write(data, () => {
      this.#undrawn -= data.length;
      this.#flush();
    });
  }

  /** Returns the position of the cursor after a text. */
  #endOf(text: string): { row: number; column: number } {
    const { cols } = this.#screen;
    const widths = text.split('\n').map(textWidth);
    const last = widths.pop()!;
    const above = widths.reduce((rows, width) => rows + Math.max(1, Math.ceil(width / cols)), 0);
    return { row: above + Math.floor(last / cols), column: last % cols };
  }

  /** Draws the line after its prompt. While a command runs, it follows the output and the lines that wait. */
  #draw(): void {
    const { search, text } = this.#editor;
    this.#session.setDraft(text);
    const { prompt, waitingLines } = this.#session;
    const searching = search === undefined ? undefined : `(search)'${search}': `;
    if (prompt !== undefined) {
      this.#print('\r');
      return this.#drawAfter(searching ?? prompt, PROMPT);
    }
    // What has scrolled off the screen could not be erased.
    const fits = this.#endOf(waitingLines + text).row < this.#screen.rows - 1;
    const lead = (fits ? waitingLines : '') + (searching ?? '');
    if (lead + text === '') this.#write('');
    else this.#drawAfter(lead, '');
  }

  #drawAfter(given: string, colour: string): void {
    const [lead = '', text = '', before = ''] = [given, this.#editor.text, this.#editor.before].map(
      (t) => t.replaceAll('\t', '  '),
    );
    const column = this.#outputWidth % this.#screen.cols;
    const start = ' '.repeat(column) + lead;
    const [end, cursor] = [this.#endOf(start + text), this.#endOf(start + before)];
    const wrap = end.row > 0 && end.column === 0 && !(lead + text).endsWith('\n') ? '\n' : '';
    this.#write(
      `${colour}${lead}${RESET}${text}${wrap}${move(end.row - cursor.row, 'A')}\r${move(cursor.column, 'C')}`,
    );
    this.#erase = `${move(cursor.row, 'A')}\r${move(column, 'C')}\x1b[J`;
  }
}
