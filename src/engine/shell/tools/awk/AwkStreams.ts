import { checkCount, checkLength } from '../../limits.ts';
import type { ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import type { AwkMemory } from './AwkMemory.ts';
import { awkRegex, toNumber, unescaped } from './values.ts';
import type { Journal } from './Journal.ts';

/** Text for standard output, or a shell command with its input. */
export type Effect = string | { readonly command: string; readonly stdin: string };

/** The unread text of a file or command, and the command's exit code. */
interface Source {
  text: string;
  readonly code?: number;
}

/** Open inputs and outputs as plain data. */
export interface SavedStreams {
  readonly pending: string;
  readonly written: readonly string[];
  readonly pipes: readonly [string, string][];
  readonly files?: readonly [string, Source][];
}

/** Assigns `name=value` of the command line; returns false for any other text. */
export function assignArgument(memory: AwkMemory, argument: string): boolean {
  const [, name, value] = /^([A-Za-z_]\w*)=([^]*)/.exec(argument) ?? [];
  if (name !== undefined) memory.set(name, { input: unescaped(value!) });
  return name !== undefined;
}

/** The input and output of an awk program. Commands are collected and run after the step. */
export class AwkStreams {
  readonly effects: Effect[] = [];
  /** Files and assignments that are still to be read. */
  readonly operands: string[] = [];
  /** The text of the operand `-`. */
  stdin = '';
  /** More text may follow, so a record needs its separator. */
  isOpen = false;
  readonly journal: Journal;
  readonly #c: ToolContext;
  readonly #memory: AwkMemory;
  readonly #written: Set<string>;
  readonly #pipes: Map<string, string>;
  readonly #main: { text: string };
  readonly #files: Map<string, Source>;

  constructor(
    c: ToolContext,
    memory: AwkMemory,
    saved: SavedStreams | undefined,
    journal: Journal,
  ) {
    this.journal = journal;
    this.#c = c;
    this.#memory = memory;
    this.#main = { text: saved?.pending ?? '' };
    this.#written = new Set(saved?.written);
    this.#pipes = new Map(saved?.pipes);
    this.#files = new Map(saved?.files?.map(([name, source]) => [name, { ...source }]));
  }

  save(): SavedStreams {
    return {
      pending: this.#main.text,
      written: [...this.#written],
      pipes: [...this.#pipes],
      files: [...this.#files],
    };
  }

  /** Adds a piece of standard input; undefined is its end. */
  feed(text: string | undefined): void {
    this.isOpen = text !== undefined;
    checkLength((this.#main.text += text ?? '').length);
  }

  /** Returns the next record of the main input and counts it. */
  nextRecord(): string | undefined {
    const memory = this.#memory;
    for (;;) {
      const record = this.#cut(this.#main);
      if (record !== undefined) {
        for (const name of ['NR', 'FNR']) memory.set(name, toNumber(memory.get(name)) + 1);
        return record;
      }
      const name = this.operands.shift();
      if (name === undefined) return undefined;
      if (assignArgument(memory, name)) continue;
      const text = this.#read(name);
      if (text === undefined)
        throw new ToolError(`cannot open ${name} (No such file or directory)`, 2);
      this.#main.text = text;
      memory.set('FILENAME', name);
      memory.set('FNR', 0);
    }
  }

  /** Returns the next record of a file; undefined at its end, null when there is no such file. */
  recordOf(name: string): string | undefined | null {
    if (!this.#files.has(name)) {
      const text = this.#read(name);
      if (text === undefined) return null;
      this.#files.set(name, { text });
    }
    return this.#cut(this.#files.get(name)!);
  }

  /** Returns the next record of a command's output; undefined at its end. */
  recordFrom(command: string): string | undefined {
    if (!this.#files.has(command)) {
      const { output: text, code } = this.journal.run(command, true);
      this.#files.set(command, { text, code });
    }
    return this.#cut(this.#files.get(command)!);
  }

  /** Adds a command whose result is not needed. */
  enqueue(command: string, stdin: string): void {
    this.journal.once(() => checkCount(this.effects.push({ command, stdin })));
  }

  write(text: string, operator = '>', target = '/dev/stdout'): void {
    if (operator === '|') {
      const all = (this.#pipes.get(target) ?? '') + text;
      checkLength(all.length);
      this.#pipes.set(target, all);
      return;
    }
    this.journal.once(() => {
      if (target === '/dev/stderr') this.#c.err(text);
      else if (target !== '/dev/stdout') {
        if (operator === '>>' || this.#written.has(target)) this.#c.files.append(target, text);
        else this.#c.files.write(target, text);
      } else if (this.effects.length > 0) this.effects.push(text);
      else this.#c.out(text);
    });
    this.#written.add(target);
  }

  /** Returns the exit code of a command that was read from; otherwise 0. */
  close(name: string): number {
    const [stdin, code = 0] = [this.#pipes.get(name), this.#files.get(name)?.code];
    if (stdin !== undefined) this.enqueue(name, stdin);
    for (const open of [this.#pipes, this.#written, this.#files]) open.delete(name);
    return code;
  }

  closePipes(): void {
    for (const command of this.#pipes.keys()) this.close(command);
  }

  #read(name: string): string | undefined {
    if (name === '-' || name === '/dev/stdin') return this.stdin;
    return this.journal.once(() => this.#c.files.find(name) && this.#c.files.read(name));
  }

  #cut(source: { text: string }): string | undefined {
    const by = this.#memory.setting('RS');
    const text = by === '' ? source.text.replace(/^\n+/, '') : source.text;
    const at = by.length === 1 ? text.indexOf(by) : -1;
    const found = by.length === 1 ? { start: at, end: at + 1 } : awkRegex(by || '\n\n+').exec(text);
    if (found && found.end > 0) {
      source.text = text.slice(found.end);
      return text.slice(0, found.start);
    }
    if ((this.isOpen && source === this.#main) || text === '') return undefined;
    source.text = '';
    return by === '' ? text.replace(/\n$/, '') : text;
  }
}
