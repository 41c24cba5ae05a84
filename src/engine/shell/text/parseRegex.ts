import { NotModelled, ToolError } from '../ToolError.ts';

/** POSIX basic and extended expressions with GNU's escapes, or the common part of Perl's. */
export type RegexSyntax = 'basic' | 'extended' | 'perl';

/** A node of a regular expression. A `set` is a JavaScript pattern for one character. */
export type RegexNode =
  | { readonly kind: 'char'; readonly char: string }
  | { readonly kind: 'set'; readonly source: string }
  | { readonly kind: 'anchor'; readonly name: string }
  | { readonly kind: 'reference'; readonly group: number }
  | { readonly kind: 'sequence' | 'choice'; readonly items: readonly RegexNode[] }
  | { readonly kind: 'group'; readonly group: number; readonly item: RegexNode }
  | { readonly kind: 'look'; readonly operator: string; readonly item: RegexNode }
  | {
      readonly kind: 'repeat';
      readonly item: RegexNode;
      readonly min: number;
      readonly max: number;
      readonly lazy: boolean;
    };

/** Characters of POSIX classes, as the inside of a JavaScript bracket expression. */
export const CHARACTER_CLASSES: ReadonlyMap<string, string> = new Map([
  ['alpha', 'A-Za-z'],
  ['digit', '0-9'],
  ['alnum', '0-9A-Za-z'],
  ['upper', 'A-Z'],
  ['lower', 'a-z'],
  ['space', '\\t-\\r '],
  ['blank', '\\t '],
  ['punct', '!-/:-@\\[-`{-~'],
  ['print', ' -~'],
  ['graph', '!-~'],
  ['cntrl', '\\0-\\x1f\\x7f'],
  ['xdigit', '0-9A-Fa-f'],
]);

const CONTROLS: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f' };
const DEPTH_MAX = 100;

const invalid = (why: string): ToolError => new ToolError(why, 2);
const escaped = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

class RegexParser {
  /** The name of each group, '' without one. Index 0 is the whole match. */
  readonly names = [''];
  readonly #source: string;
  readonly #syntax: RegexSyntax;
  #at = 0;
  #depth = 0;

  constructor(source: string, syntax: RegexSyntax) {
    this.#source = source;
    this.#syntax = syntax;
  }

  choice(): RegexNode {
    const branches: RegexNode[] = [];
    do {
      const items: RegexNode[] = [];
      while (!this.#endsBranch()) items.push(this.#repeated(this.#atom(items.length === 0)));
      branches.push({ kind: 'sequence', items });
    } while (this.#take(this.#operator('|')));
    return branches.length === 1 ? branches[0]! : { kind: 'choice', items: branches };
  }

  #operator(char: string): string {
    return this.#syntax === 'basic' ? `\\${char}` : char;
  }

  #sees(text: string): boolean {
    return this.#source.startsWith(text, this.#at);
  }

  #take(text: string): boolean {
    if (!this.#sees(text)) return false;
    this.#at += text.length;
    return true;
  }

  #match(sticky: RegExp): RegExpExecArray | null {
    sticky.lastIndex = this.#at;
    const match = sticky.exec(this.#source);
    if (match) this.#at = sticky.lastIndex;
    return match;
  }

  #endsBranch(): boolean {
    if (this.#at >= this.#source.length || this.#sees(this.#operator('|'))) return true;
    return this.#depth > 0 && this.#sees(this.#operator(')'));
  }

  #bounds(): readonly [number, number] | undefined {
    if (this.#take('*')) return [0, Infinity];
    if (this.#take(this.#operator('+'))) return [1, Infinity];
    if (this.#take(this.#operator('?'))) return [0, 1];
    const isBasic = this.#syntax === 'basic';
    const m = this.#match(isBasic ? /\\\{(\d*)(?:,(\d*))?\\\}/y : /\{(?!\})(\d*)(?:,(\d*))?\}/y);
    return m ? [Number(m[1]), m[2] === '' ? Infinity : Number(m[2] ?? m[1])] : undefined;
  }

  #repeated(atom: RegexNode): RegexNode {
    if (atom.kind === 'anchor') return atom;
    let item: RegexNode = atom;
    for (let b = this.#bounds(), n = 0; b; b = this.#bounds()) {
      if (++n > 4 || b[0] > b[1]) throw invalid('Invalid preceding regular expression');
      const lazy = this.#syntax === 'perl' && this.#take('?');
      item = { kind: 'repeat', item, min: b[0], max: b[1], lazy };
    }
    return item;
  }

  #atom(isFirst: boolean): RegexNode {
    if (this.#take(this.#operator('('))) return this.#group();
    const char = this.#source[this.#at++]!;
    if (char === '.') return { kind: 'set', source: this.#syntax === 'perl' ? '[^\\n]' : '[^]' };
    if (char === '[') return this.#bracket();
    if (char === '\\') return this.#escape();
    const anywhere = this.#syntax !== 'basic';
    if (char === '^' && (anywhere || isFirst)) return { kind: 'anchor', name: char };
    if (char === '$' && (anywhere || this.#endsBranch())) return { kind: 'anchor', name: char };
    return { kind: 'char', char };
  }

  #group(): RegexNode {
    if (++this.#depth > DEPTH_MAX) throw invalid('Regular expression too big');
    const m = this.#syntax === 'perl' ? this.#match(/\?(?:(:|<?[=!])|P?<(\w+)>)?/y) : null;
    if (m?.[0] === '?') throw new NotModelled('this kind of (?…) in a regular expression');
    const operator = m?.[1];
    const group = operator === undefined ? this.names.push(m?.[2] ?? '') - 1 : 0;
    const item = this.choice();
    if (!this.#take(this.#operator(')'))) throw invalid('Unmatched ( or \\(');
    this.#depth--;
    if (operator === undefined) return { kind: 'group', group, item };
    return operator === ':' ? item : { kind: 'look', operator, item };
  }

  #escape(): RegexNode {
    const hex = this.#match(/x([\da-fA-F]{2})/y);
    if (hex) return { kind: 'char', char: String.fromCharCode(parseInt(hex[1]!, 16)) };
    const char = this.#source[this.#at++];
    if (char === undefined) throw invalid('Trailing backslash');
    const isPerl = this.#syntax === 'perl';
    if ((isPerl ? 'wWsSdD' : 'wWsS').includes(char)) return { kind: 'set', source: `\\${char}` };
    if ((isPerl ? 'bBK' : 'bB<>').includes(char)) return { kind: 'anchor', name: char };
    if (char >= '1' && char <= '9') {
      if (Number(char) >= this.names.length) throw invalid('Invalid back reference');
      return { kind: 'reference', group: Number(char) };
    }
    if (isPerl && /[a-z]/i.test(char) && !CONTROLS[char]) {
      throw new NotModelled(`\\${char} in a regular expression`);
    }
    return { kind: 'char', char: CONTROLS[char] ?? char };
  }

  #member(): string {
    const escape = this.#match(this.#syntax === 'perl' ? /\\([^])/y : /\\([ntr\\])/y)?.[1];
    const char = escape ? (CONTROLS[escape] ?? escape) : this.#source[this.#at++];
    if (char === undefined) throw invalid('Unmatched [, [^, [:, [., or [=');
    return char;
  }

  #bracket(): RegexNode {
    let source = this.#take('^') ? '[^' : '[';
    do {
      const name = this.#match(/\[:(\w+):\]/y)?.[1];
      const short = !name && this.#syntax === 'perl' && this.#match(/\\[wWsSdD]/y);
      if (name) {
        const members = CHARACTER_CLASSES.get(name);
        if (!members) throw invalid('Invalid character class name');
        source += members;
      } else if (short) source += short[0];
      else {
        const from = this.#member();
        const to = this.#match(/-(?!\])/y) ? this.#member() : from;
        if (to < from) throw invalid('Invalid range end');
        source += `${escaped(from)}-${escaped(to)}`;
      }
    } while (!this.#take(']'));
    return { kind: 'set', source: `${source}]` };
  }
}

/** Parses a regular expression. Throws `ToolError` with the C library's message. */
export function parseRegex(
  source: string,
  syntax: RegexSyntax,
): { readonly root: RegexNode; readonly names: readonly string[] } {
  const parser = new RegexParser(source, syntax);
  return { root: parser.choice(), names: parser.names };
}
