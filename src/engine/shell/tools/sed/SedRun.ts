import { checkLength } from '../../limits.ts';
import { expandEscapes } from '../../text/escapes.ts';
import type { RegexMatch } from '../../text/Regex.ts';
import type { ToolContext } from '../../Tool.ts';
import { splitLines } from '../input.ts';
import type { Address, SedCommand } from './parseSed.ts';

/** What sed keeps from one piece of its input to the next. */
export interface SedState {
  line: number;
  hold: string;
  /** The first line of each range that is active, by the index of its command; 0 after it. */
  ranges: Readonly<Record<number, number>>;
  exitCode?: number;
}

function replacement(template: string, match: RegexMatch): string {
  let [lasting, once] = ['E', 'E'];
  const convert = (text: string, mode: string): string =>
    /u/i.test(mode) ? text.toUpperCase() : /l/i.test(mode) ? text.toLowerCase() : text;
  return template.replace(/\\x[\da-fA-F]{2}|\\[^]|&|[^\\&]+/g, (item) => {
    const escape = item === '&' ? '0' : item[0] === '\\' ? item[1]! : '';
    if (/[ULE]/.test(escape)) lasting = escape;
    if (/[ul]/.test(escape)) once = escape;
    if (/[ULEul]/.test(escape)) return '';
    const literal = /[ntrx]/.test(escape) ? expandEscapes(item) : escape || item;
    const text = convert(
      /\d/.test(escape) ? (match.groups[Number(escape)] ?? '') : literal,
      lasting,
    );
    const first = convert(text.slice(0, 1), once);
    once = 'E';
    return first + text.slice(1);
  });
}

/** Runs a sed script over a text. */
export class SedRun {
  readonly #c: ToolContext;
  readonly #commands: readonly SedCommand[];
  readonly #quiet: boolean;
  readonly #state: SedState;
  /** The lines to come, last first. */
  #lines: string[] = [];
  #space = '';
  #output = '';
  #appended = '';
  #replaced = false;
  #delimiter = '\n';

  constructor(c: ToolContext, commands: readonly SedCommand[], quiet: boolean, state: SedState) {
    this.#c = c;
    this.#commands = commands;
    this.#quiet = quiet;
    this.#state = state;
  }

  /** Returns the output for a text, whose last line is `$`. */
  run(text: string, delimiter: string): string {
    this.#delimiter = delimiter;
    this.#lines = splitLines(this.#c, text, delimiter).reverse();
    while (this.#lines.length > 0 && this.#state.exitCode === undefined) {
      const before = this.#output.length;
      this.#space = this.#nextLine();
      this.#replaced = false;
      if (this.#cycle() && !this.#quiet) this.#print(this.#space);
      const lacksNewline = this.#lines.length === 0 && !text.endsWith(delimiter) && !this.#appended;
      if (lacksNewline && this.#output.length > before) return this.#output.slice(0, -1);
      this.#output += this.#appended;
      this.#appended = '';
    }
    return this.#output;
  }

  #nextLine(): string {
    this.#state.line++;
    return this.#lines.pop()!;
  }

  #print(line: string): void {
    this.#output += line + this.#delimiter;
  }

  #matches(address: Address): boolean {
    if (typeof address !== 'string') return address.test(this.#space);
    if (address === '$') return this.#lines.length === 0;
    const [first = 0, step] = address.split('~').map(Number);
    const { line } = this.#state;
    return step ? line >= first && (line - first) % step === 0 : line === first;
  }

  #selects({ from, to }: SedCommand, index: number): boolean {
    if (from === undefined || to === undefined) return from === undefined || this.#matches(from);
    const { line, ranges } = this.#state;
    const since = ranges[index] ?? (from === '0' ? 1 : 0);
    if (since === 0 && !this.#matches(from)) return false;
    const isCounted = typeof to === 'string' && to !== '$';
    const last = isCounted ? parseInt(to) + (to.startsWith('+') ? since || line : 0) : Infinity;
    const ends = isCounted ? line >= last : since > 0 && this.#matches(to);
    this.#state.ranges = { ...ranges, [index]: ends ? 0 : since || line };
    return since === 0 || line <= last;
  }

  /** Runs the script for one line. Returns false when the pattern space is deleted. */
  #cycle(): boolean {
    for (let i = 0; i < this.#commands.length; i++) {
      const command = this.#commands[i]!;
      const { letter, text, target } = command;
      this.#c.spend(command.regex ? 2 + (this.#space.length >> 3) : 1);
      checkLength(this.#output.length + this.#appended.length + this.#space.length);
      if (this.#selects(command, i) === command.negated) {
        if (letter === '{') i = target;
      } else if ('btT'.includes(letter)) {
        if (letter === 'b' || this.#replaced === (letter === 't')) i = target;
        if (letter !== 'b') this.#replaced = false;
      } else if ('qQ'.includes(letter)) {
        this.#state.exitCode = Number(text) || 0;
        return letter === 'q';
      } else if (letter === 'D' && this.#space.includes('\n')) {
        this.#space = this.#space.slice(this.#space.indexOf('\n') + 1);
        i = -1;
      } else if ('cdD'.includes(letter)) {
        if (letter === 'c' && !this.#state.ranges[i]) this.#print(text);
        return false;
      } else if ('nN'.includes(letter) && this.#lines.length === 0) return true;
      else this.#edit(command);
    }
    return true;
  }

  #edit(command: SedCommand): void {
    const { letter, text, flags = '' } = command;
    const [state, space] = [this.#state, this.#space];
    if (letter === 's') this.#substitute(command);
    else if (letter === 'y')
      this.#space = space.replace(/[^]/g, (c) => text[flags.indexOf(c)] ?? c);
    else if (letter === 'p') this.#print(space);
    else if (letter === 'P') this.#print(space.split('\n', 1)[0]!);
    else if (letter === '=') this.#print(String(state.line));
    else if (letter === 'i') this.#print(text);
    else if (letter === 'a') this.#appended += `${text}\n`;
    else if (letter === 'r') this.#appended += this.#c.files.find(text)?.text ?? '';
    else if (letter === 'h') state.hold = space;
    else if (letter === 'H') checkLength((state.hold += `\n${space}`).length);
    else if (letter === 'g') this.#space = state.hold;
    else if (letter === 'G') this.#space += `\n${state.hold}`;
    else if (letter === 'x') [this.#space, state.hold] = [state.hold, space];
    else if (letter === 'z') this.#space = '';
    else if (letter === 'N') this.#space += `\n${this.#nextLine()}`;
    else if (letter === 'n') {
      if (!this.#quiet) this.#print(space);
      this.#space = this.#nextLine();
    }
  }

  #substitute({ regex, text, flags = '' }: SedCommand): void {
    const nth = Number(/\d+/.exec(flags)?.[0] ?? 1);
    const all = /[g\d]/.test(flags)
      ? regex!.all(this.#space)
      : [regex!.exec(this.#space) ?? []].flat();
    const matches = all.slice(nth - 1, flags.includes('g') ? undefined : nth);
    if (matches.length === 0) return;
    this.#c.spend(matches.length);
    let [result, at] = ['', 0];
    for (const match of matches) {
      result += this.#space.slice(at, match.start) + replacement(text, match);
      checkLength(result.length);
      at = match.end;
    }
    this.#space = result + this.#space.slice(at);
    this.#replaced = true;
    if (flags.includes('p')) this.#print(this.#space);
  }
}
