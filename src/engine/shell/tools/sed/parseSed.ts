import { expandEscapes } from '../../text/escapes.ts';
import type { Regex } from '../../text/Regex.ts';
import { compileRegex } from '../../text/Regex.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';

/** A pattern, or the text of another address: `3`, `$`, `1~2`, `+2`. */
export type Address = Regex | string;

/** A command of a sed script. */
export interface SedCommand {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly negated: boolean;
  readonly letter: string;
  /** The replacement, inserted text, label, file name or exit code. */
  readonly text: string;
  readonly regex?: Regex;
  /** The flags of `s`; the characters that `y` replaces. */
  readonly flags?: string;
  /** The command to which a branch, or a block that is skipped, leads. */
  target: number;
}

class SedParser {
  readonly #source: string;
  readonly #extended: boolean;
  #at = 0;
  #lastPattern = '';

  constructor(source: string, extended: boolean) {
    this.#source = source;
    this.#extended = extended;
  }

  commands(): readonly SedCommand[] {
    const all: SedCommand[] = [];
    const blocks: SedCommand[] = [];
    for (this.#take(/[\s;]*/y); this.#at < this.#source.length; this.#take(/[\s;]*/y)) {
      if (this.#take(/#.*/y)) continue;
      const from = this.#address();
      const to = this.#take(/ *, */y)
        ? (this.#address() ?? this.#fail("unexpected `,'"))
        : undefined;
      const negated = this.#take(/[ !]*/y).includes('!');
      const letter = this.#take(/[^\n;]/y) || this.#fail('missing command');
      const command = { from, to, negated, letter, target: 0, ...this.#arguments(letter) };
      if (letter === '{') blocks.push(command);
      else if (this.#take(/ *[^\s;}#]/y)) {
        this.#fail(letter === 's' ? "unknown option to `s'" : 'extra characters after command');
      }
      if (letter === '}') (blocks.pop() ?? this.#fail("unexpected `}'")).target = all.length;
      all.push(command);
    }
    if (blocks.length > 0) this.#fail("unmatched `{'");
    for (const branch of all.filter((c) => 'btT'.includes(c.letter))) {
      const { text } = branch;
      branch.target = text ? all.findIndex((c) => c.letter === ':' && c.text === text) : all.length;
      if (branch.target < 0) throw new ToolError(`can't find label for jump to \`${text}'`);
    }
    return all;
  }

  #fail(why: string): never {
    throw new ToolError(`-e expression #1, char ${this.#at}: ${why}`);
  }

  #take(sticky: RegExp): string {
    sticky.lastIndex = this.#at;
    const text = sticky.exec(this.#source)?.[0] ?? '';
    this.#at += text.length;
    return text;
  }

  /** Reads up to a delimiter, which does not count inside the brackets of a pattern. */
  #until(delimiter: string, what: string, isPattern: boolean): string {
    for (let text = ''; ;) {
      const item = this.#take(isPattern ? /\[\^?\]?[^\]\n]{0,200}\]|\\[^]|[^\n]/y : /\\[^]|[^\n]/y);
      if (item === '') this.#fail(`unterminated ${what}`);
      if (item === delimiter) return text;
      text += item === `\\${delimiter}` && isPattern && !this.#extended ? delimiter : item;
    }
  }

  #regex(pattern: string, flags: string): Regex {
    this.#lastPattern =
      pattern || this.#lastPattern || this.#fail('no previous regular expression');
    return compileRegex(this.#lastPattern, this.#extended ? 'extended' : 'basic', /i/i.test(flags));
  }

  #address(): Address | undefined {
    const delimiter = this.#take(/\/|\\./y).at(-1);
    if (!delimiter) return this.#take(/\$|\+?\d+(~\d+)?/y) || undefined;
    return this.#regex(this.#until(delimiter, 'address regex', true), this.#take(/I/y));
  }

  #arguments(letter: string): Pick<SedCommand, 'text' | 'regex' | 'flags'> {
    if (letter === 's' || letter === 'y') return this.#replacement(letter);
    if ('aic'.includes(letter)) {
      this.#take(/[ \t]*(\\\n?)?/y);
      const text = this.#take(/(\\[^]|[^\n])*/y) || this.#fail("expected \\ after `a', `c' or `i'");
      return { text: text.replace(/\\[^]/g, (e) => (/[nt]/.test(e) ? expandEscapes(e) : e[1]!)) };
    }
    if (':btTqQ'.includes(letter)) return { text: this.#take(/[^\n;}]*/y).trim() };
    if (letter === 'r') return { text: this.#take(/.*/y).trim() };
    if ('elwFRW'.includes(letter)) throw new NotModelled(`the command ${letter}`);
    if (!'{}=dDgGhHnNpPxz'.includes(letter)) this.#fail(`unknown command: \`${letter}'`);
    return { text: '' };
  }

  #replacement(letter: string): Pick<SedCommand, 'text' | 'regex' | 'flags'> {
    const delimiter = this.#take(/./y);
    const pattern = this.#until(delimiter, `\`${letter}' command`, letter === 's');
    const text = this.#until(delimiter, `\`${letter}' command`, false);
    if (letter === 'y') {
      const [from, to] = [pattern, text].map((t) => expandEscapes(t.replaceAll('\\/', '/')));
      if (from!.length !== to!.length) this.#fail("strings for `y' command are different lengths");
      return { text: to!, flags: from! };
    }
    const flags = this.#take(/[gpiI\d]*/y);
    if (this.#take(/[ewmM]\b/y)) throw new NotModelled('the flags e, m and w of the command s');
    const regex = this.#regex(pattern, flags);
    for (const [escape] of text.matchAll(/\\[^]/g)) {
      const isMissing = Number(escape[1]) >= regex.names.length;
      if (isMissing) this.#fail(`invalid reference ${escape} on \`s' command's RHS`);
    }
    return { text, regex, flags };
  }
}

/** Parses a sed script. Throws `ToolError` with GNU sed's message. */
export function parseSed(source: string, extended: boolean): readonly SedCommand[] {
  return new SedParser(source, extended).commands();
}
