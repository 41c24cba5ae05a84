import { create } from 'zustand';
import type { EditedFile } from '../../../clients/terminal/EditedFile.ts';
import { isOpen } from '../../../clients/terminal/isOpen.ts';
import type { Shell } from '../../../clients/terminal/Shell.ts';
import type { ShellIo } from '../../../clients/terminal/Workstation.ts';
import type { noteScript } from '../../base/session/scriptJournal.ts';
import { KEPT, lastLines } from './lastLines.ts';
import { ShellReads } from './ShellReads.ts';
import { TypedAddresses } from './TypedAddresses.ts';

/** A piece of the transcript. */
export interface Entry {
  readonly id: number;
  readonly by: 'input' | 'out' | 'err';
  readonly text: string;
  /** Precedes the text of an input. */
  readonly prompt: string;
}

/** A change of a session: a new entry, an emptied or scrolled transcript, another prompt or draft, or a draft from the page. */
export type Change = Entry | 'clear' | 'scroll' | 'prompt' | 'proposal';

/** A running command waits for a line. */
interface Question {
  readonly prompt: string;
  readonly answer: (line?: string) => void;
}

/** A line that waits for a prompt. Ctrl-D has no text. */
interface Waiting {
  readonly line: string | undefined;
  readonly by: 'user' | 'page';
}

/** A file that is open in the terminal's place. Its command continues when it is closed. */
export interface Editing {
  /** Differs between the files of a page. */
  readonly id: number;
  readonly file: EditedFile;
  readonly close: () => void;
  readonly closed: AbortSignal;
  /** Set by its editor. Returns the text if it has changes that are not saved. */
  unsaved?: () => string | undefined;
  /** Its editor calls this when the result of `unsaved` may have changed. */
  readonly onEdit: () => void;
}

/** Entries without a line end, such as the dots of a progress bar, are bounded by their number. */
const ENTRIES_MAX = 2 * KEPT.lines;
/** Characters of the errors of a scripted command that its caller gets. */
const STDERR_MAX = 10_000;
/** More waiting lines would push the output out of a small terminal. */
const WAITING_SHOWN = 3;

let openedFiles = 0;

/** Grows whenever a file in any terminal's editor is changed, saved or closed. */
export const useBufferEdits = create(() => 0);

const countEdit = (): void => useBufferEdits.setState((count) => count + 1, true);

/** One terminal: its shell, its transcript and the lines that wait. It outlives its views. */
export class TerminalSession {
  readonly shell: Shell;
  readonly reads: ShellReads;
  entries: Entry[] = [];
  editing: Editing | undefined;
  /** Grows with every change. */
  version = 0;
  /** The user has entered a command. */
  wasUsed = false;
  readonly #listeners = new Set<(change: Change) => void>();
  readonly #addresses: TypedAddresses;
  readonly #note: typeof noteScript | undefined;
  #noted: ReturnType<typeof noteScript> | undefined;
  readonly #queue: Waiting[] = [];
  /** Lines that were typed into programs. */
  readonly #answers: string[] = [];
  /** The lines of an incomplete command. */
  #begun = '';
  #running: AbortController | undefined;
  #question: Question | undefined;
  #interrupted = false;
  #draft = '';
  /** Characters since the transcript was last trimmed. */
  #added = 0;

  constructor(shell: Shell, addresses = new TypedAddresses(), note?: typeof noteScript) {
    this.#note = note;
    this.shell = shell;
    this.reads = new ShellReads(shell);
    this.#addresses = addresses;
  }

  /** Is undefined while no line is expected. */
  get prompt(): string | undefined {
    if (this.#running) return this.#question?.prompt;
    return this.#begun === '' ? this.shell.prompt : '> ';
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** A command runs without asking for a line, and the user has begun or entered the next one. */
  get isTypingAhead(): boolean {
    if (this.prompt !== undefined) return false;
    return this.#draft !== '' || this.#queue.some(({ line, by }) => by === 'user' && line);
  }

  /** The last lines that wait for the running command, each with its line end. */
  get waitingLines(): string {
    const lines = this.#queue.slice(-WAITING_SHOWN).map(({ line = '' }) => `${line}\n`);
    return lines.join('').replace(/^\n+/, '');
  }

  /** The line that is being typed. Another view continues it. */
  get draft(): string {
    return this.#draft;
  }

  /** Takes the line that is being typed in its view. */
  setDraft(line: string): void {
    if (line === this.#draft) return;
    this.#draft = line;
    this.#changed('prompt');
  }

  /** Puts a line at the empty prompt without running it. */
  propose(line: string): void {
    this.#draft = line;
    this.#changed('proposal');
  }

  /** The line is for a shell on a node, and no command runs there. */
  get waitsOnNode(): boolean {
    return this.shell.logins.length > 0 && this.prompt?.startsWith('root@') === true;
  }

  /** The lines that Up recalls. */
  get history(): readonly string[] {
    return this.#question ? this.#answers : this.shell.history;
  }

  /** Adds a listener; returns the function that removes it. */
  readonly subscribe = (listener: (change: Change) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  /** Takes typed or pasted lines, or those of a button. They wait while a command runs. */
  enter(text: string, by: Waiting['by'] = 'user'): void {
    if (by === 'user') {
      this.#addresses.typed(text);
      this.#draft = '';
      this.wasUsed ||= text !== '';
    } else this.#addresses.entered();
    // People press Enter to set the next output of a watch apart.
    if (text === '' && this.prompt === undefined && this.waitingLines === '')
      this.#add('out', '\n');
    for (const line of text.split('\n')) this.#queue.push({ line, by });
    this.#work();
  }

  /** Handles Ctrl-D. */
  endInput(): void {
    this.#queue.push({ line: undefined, by: 'user' });
    this.#work();
  }

  /** Handles Ctrl-C. A second one ends a command that has ignored the first. */
  interrupt(typed = ''): void {
    const dropped = this.waitingLines + typed;
    this.#queue.length = 0;
    this.#add('input', `${dropped}^C\n`, this.prompt);
    this.#begun = '';
    if (this.#interrupted) this.#running?.abort();
    else if (this.#running) {
      this.#interrupted = true;
      this.shell.interrupt();
    }
    this.#changed('prompt');
  }

  /** Ends the running command and drops what was typed ahead. */
  stop(): void {
    this.#draft = '';
    this.#queue.length = 0;
    this.#running?.abort();
    this.#changed('prompt');
  }

  /** Scrolls the prompt to the top of the screen. The transcript stays. */
  scrollAway(): void {
    this.#changed('scroll');
  }

  clear(): void {
    this.entries.length = 0;
    this.#changed('clear');
  }

  /** Adds the output of commands that ran in another shell to the transcript, or a hint. */
  print(text: string, by: 'out' | 'err' = 'out'): void {
    this.#add(by, text);
  }

  /**
   * Runs a command that was not typed, with its prompt and output in the transcript. It gets no input.
   * Once it has opened a file, it counts as done and is left to the user.
   */
  async runScripted(
    input: string,
    signal: AbortSignal,
  ): Promise<{ exitCode: number; stderr: string }> {
    this.#addresses.entered();
    let stderr = '';
    const err = (text: string): void => {
      stderr = (stderr + text).slice(0, STDERR_MAX);
      this.#addErrors(text);
    };
    const stop = (): void => this.stop();
    this.#add('input', `${input}\n`, this.shell.prompt);
    signal.addEventListener('abort', stop);
    const exitCode = await new Promise<number>((resolve) => {
      const edit: ShellIo['edit'] = (file, withdraw) => {
        resolve(0);
        return this.#edit(file, withdraw);
      };
      void this.#run(input, { err, edit }).then(resolve);
    });
    signal.removeEventListener('abort', stop);
    return { exitCode, stderr };
  }

  #changed(change: Change): void {
    this.version++;
    for (const listener of this.#listeners) listener(change);
  }

  #add(by: Entry['by'], given: string, prompt = ''): void {
    const end = this.prompt === undefined || given.endsWith('\n') ? '' : '\n';
    const entry = { id: this.version, by, text: given.slice(-KEPT.characters) + end, prompt };
    this.#added += entry.text.length;
    if (this.entries.push(entry) > 2 * ENTRIES_MAX || this.#added > KEPT.characters) this.#trim();
    this.#changed(entry);
  }

  /** A hint or note after an error is an entry of its own, because it has another colour. */
  #addErrors(text: string): void {
    for (const part of text.split(/^(?=hint: |note: )/m)) this.#add('err', part);
  }

  #trim(): void {
    this.entries = lastLines(this.entries).slice(-ENTRIES_MAX);
    this.#added = 0;
  }

  #work(): void {
    while (this.prompt !== undefined && this.#queue.length > 0) {
      const { line } = this.#queue.shift()!;
      if (line !== undefined || this.#question?.prompt)
        this.#add('input', `${line ?? ''}\n`, this.prompt);
      if (this.#question) this.#question.answer(line);
      else if (line !== undefined) this.#command(this.#begun + line);
    }
    this.#changed('prompt');
  }

  #command(input: string): void {
    this.#begun = isOpen(input) ? `${input}\n` : '';
    if (this.#begun !== '') return;
    const ask: ShellIo['ask'] = (prompt, signal) => this.#prompt(prompt, signal);
    void this.#run(input, { ask, edit: (file, signal) => this.#edit(file, signal) });
  }

  #edit(file: EditedFile, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    if (this.editing) return Promise.reject(new Error('another file is open in this terminal'));
    const open = new AbortController();
    const close = (): void => open.abort();
    signal.addEventListener('abort', close, { signal: open.signal });
    this.editing = { id: ++openedFiles, file, close, closed: open.signal, onEdit: countEdit };
    this.#changed('prompt');
    return new Promise((resolve) =>
      open.signal.addEventListener('abort', () => {
        this.editing = undefined;
        countEdit();
        this.#changed('prompt');
        resolve();
      }),
    );
  }

  async #run(input: string, more: Partial<ShellIo>): Promise<number> {
    const io: ShellIo = {
      out: (text) => this.#add('out', text),
      err: (text) => this.#addErrors(text),
      clear: () => this.clear(),
      ...more,
    };
    this.#running = new AbortController();
    this.#changed('prompt');
    this.#noted = this.#note?.('line', input);
    const endReads = this.reads.begin(input);
    const code = await this.shell.run(input, io, this.#running.signal);
    endReads();
    this.#noted?.end(code === 0);
    this.#question?.answer();
    if (this.entries.at(-1)?.text.endsWith('\n') === false) this.#add('out', '\n');
    if (this.shell.exited && code !== 0) {
      this.#queue.length = 0;
      this.#add('err', `The shell exited with code ${code}. A new shell has started.\n`);
    }
    this.#running = undefined;
    this.#interrupted = false;
    this.#work();
    return code;
  }

  /** Removes the unfinished last line from the transcript and returns it. */
  #takeLastLine(): string {
    const last = this.entries.at(-1);
    if (!last || last.text.endsWith('\n')) return '';
    const at = last.text.lastIndexOf('\n') + 1;
    this.entries.splice(-1, 1, ...(at > 0 ? [{ ...last, text: last.text.slice(0, at) }] : []));
    return this.#takeLastLine() + last.text.slice(at);
  }

  #prompt(prompt: string, signal?: AbortSignal): Promise<string | undefined> {
    return new Promise((resolve) => {
      const withdraw = (): void => answer();
      const answer = (line?: string): void => {
        signal?.removeEventListener('abort', withdraw);
        this.#question = undefined;
        if (line !== undefined) this.#noted?.input(line);
        if (line?.trim()) this.#answers.push(line);
        this.#changed('prompt');
        resolve(line);
      };
      signal?.addEventListener('abort', withdraw);
      this.#question = { prompt: this.#takeLastLine() + prompt, answer };
      this.#interrupted = false;
      this.#work();
    });
  }
}
