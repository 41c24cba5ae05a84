import { encodeUtf8 } from './bytes.ts';
import type { CelMistake } from './CelError.ts';
import { CelSyntaxError } from './CelError.ts';
import type { CelValue } from './CelValue.ts';
import { CelUint } from './CelValue.ts';
import type { Cel, Entry, Item } from './celTree.ts';
import type { Token } from './lexCel.ts';
import { lexCel, unquoted } from './lexCel.ts';
import { expandHas, expandMacro } from './macros.ts';
import { overloadsOf } from './overloads.ts';

/** Binary operators by how tightly they bind. */
const LEVELS: readonly (readonly string[])[] = [
  ['<', '<=', '>=', '>', '==', '!=', 'in'],
  ['+', '-'],
  ['*', '/', '%'],
];

/** Tokens that can begin an expression, as the grammar's errors list them. */
const BEGINNINGS =
  "'.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";
const EXPRESSION = `{'[', '{', '(', ${BEGINNINGS}`;
const INDEX = EXPRESSION.replace("'!',", "'!', '?',");

const RESERVED = new Set(
  'as break const continue else false for function if import in let loop namespace null package return true var void while'.split(
    ' ',
  ),
);

/** Keywords, which are not identifiers. */
const WORDS = new Map<string, boolean | null>([
  ['true', true],
  ['false', false],
  ['null', null],
]);

const DEPTH_MAX = 250;
const INT_MAX = 2n ** 63n;
const UINT_MAX = 2n ** 64n;

/** Names that are written with dots. */
const DOTTED = new Set([
  'google.protobuf.Timestamp',
  'google.protobuf.Duration',
  'authorizer.requestResource',
]);

/** `a.b.c` as a name; undefined when it is something else. */
function qualified(e: Cel): string | undefined {
  if (e.op === 'name') return e.name;
  if (e.op !== 'select' || e.test) return undefined;
  const of = qualified(e.of);
  return of === undefined ? undefined : `${of}.${e.name}`;
}

class Parser {
  readonly #tokens: readonly Token[];
  #i = 0;
  #depth = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  get #next(): Token {
    return this.#tokens[this.#i]!;
  }

  #is(text: string): boolean {
    const { type } = this.#next;
    return this.#next.text === text && (type === 'sign' || type === 'name' || type === 'end');
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#i++;
    return true;
  }

  #expect(text: string, expected = `'${text}'`): void {
    if (this.#take(text)) return;
    const { text: got, at, type } = this.#next;
    const after = this.#tokens[this.#i + 1];
    const ends = type === 'end' || (type === 'sign' && !')]},:'.includes(got));
    const goesOn = text === ':' ? this.#begins(this.#next) : ends;
    if (after?.text !== text && goesOn && !expected.startsWith('{')) {
      throw new CelSyntaxError(`Syntax error: missing '${text}' at '${got}'`, at);
    }
    throw this.#wrong(expected, (t) => t.text === text);
  }

  /** Returns the grammar's error: "extraneous" when the following token would fit. */
  #wrong(expected: string, fits: (t: Token) => boolean): CelSyntaxError {
    const { text, at } = this.#next;
    const after = this.#tokens[this.#i + 1];
    const what = after && fits(after) ? 'extraneous' : 'mismatched';
    return new CelSyntaxError(`Syntax error: ${what} input '${text}' expecting ${expected}`, at);
  }

  whole(): Cel {
    const e = this.#expression(EXPRESSION);
    if (this.#next.type !== 'end') throw this.#wrong('<EOF>', (t) => t.type === 'end');
    return e;
  }

  #expression(expected = EXPRESSION): Cel {
    if (++this.#depth > DEPTH_MAX) {
      throw new CelSyntaxError(`expression recursion limit exceeded: ${DEPTH_MAX}`, 0);
    }
    const test = this.#logical('||', expected);
    const { at } = this.#next;
    if (this.#take('?')) {
      const yes = this.#logical('||', EXPRESSION);
      this.#expect(':');
      const args = [test, yes, this.#expression()];
      this.#depth--;
      return { op: 'call', name: '_?_:_', of: undefined, args, at };
    }
    this.#depth--;
    return test;
  }

  /** Parses a chain of `||` whose terms are chains of `&&`. */
  #logical(sign: '||' | '&&', expected: string): Cel {
    const part = (wanted: string): Cel =>
      sign === '||' ? this.#logical('&&', wanted) : this.#binary(0, wanted);
    const args = [part(expected)];
    const { at } = this.#next;
    while (this.#take(sign)) args.push(part(EXPRESSION));
    if (args.length === 1) return args[0]!;
    return { op: 'call', name: `_${sign}_`, of: undefined, args, at };
  }

  #binary(level: number, expected: string): Cel {
    const signs = LEVELS[level];
    if (!signs) return this.#unary(expected);
    let left = this.#binary(level + 1, expected);
    while (signs.some((s) => this.#is(s))) {
      const { text, at } = this.#next;
      this.#i++;
      const name = text === 'in' ? '@in' : `_${text}_`;
      const args = [left, this.#binary(level + 1, EXPRESSION)];
      left = { op: 'call', name, of: undefined, args, at };
    }
    return left;
  }

  #isNumber(t: Token | undefined): boolean {
    return t?.type === 'int' || t?.type === 'float';
  }

  /** Parses unary operators; pairs of them cancel out. */
  #unary(expected: string): Cel {
    const { text, at } = this.#next;
    const negative = text === '-' && this.#isNumber(this.#tokens[this.#i + 1]);
    if (negative || (!this.#is('!') && !this.#is('-'))) return this.#member(expected);
    let signs = 0;
    while (this.#take(text)) signs++;
    const of = this.#member(EXPRESSION);
    if (signs % 2 === 0) return of;
    return { op: 'call', name: `${text}_`, of: undefined, args: [of], at };
  }

  #member(expected: string): Cel {
    let e = this.#primary(expected);
    for (;;) {
      const { at } = this.#next;
      if (this.#take('.')) e = this.#field(e, at);
      else if (this.#take('[')) {
        const optional = this.#take('?');
        const args = [e, this.#expression(optional ? EXPRESSION : INDEX)];
        this.#expect(']');
        e = { op: 'call', name: optional ? '_[?_]' : '_[_]', of: undefined, args, at };
      } else if (this.#is('{') && qualified(e) !== undefined) e = this.#message(qualified(e)!);
      else return e;
    }
  }

  #message(type: string): Cel {
    const { at } = this.#next;
    this.#i++;
    const entries = this.#entries(() => {
      const { type: token, text } = this.#next;
      if (token !== 'name' && token !== 'escaped') throw this.#wrong('IDENTIFIER', () => false);
      this.#i++;
      return { op: 'value', value: token === 'name' ? text : text.slice(1, -1), at };
    });
    return { op: 'map', entries, message: type.split('.')[0]!, at };
  }

  #field(of: Cel, dot: number): Cel {
    const optional = this.#take('?');
    const { type, text, at } = this.#next;
    const named = type === 'escaped' || (type === 'name' && !WORDS.has(text) && text !== 'in');
    if (!named) {
      const shown = type === 'end' ? '' : text;
      const message = `Syntax error: no viable alternative at input '.${shown}'`;
      throw new CelSyntaxError(message, at);
    }
    this.#i++;
    const name = type === 'escaped' ? text.slice(1, -1) : text;
    if (optional) {
      const field: Cel = { op: 'value', value: name, at };
      return { op: 'call', name: '_?._', of: undefined, args: [of, field], at: dot };
    }
    const open = this.#next.at;
    if (type === 'name' && this.#take('(')) return this.#method(of, name, open);
    const e: Cel = { op: 'select', of, name, test: false, at: dot };
    const whole = qualified(e);
    return whole !== undefined && DOTTED.has(whole) ? { op: 'name', name: whole, at: dot } : e;
  }

  /** Parses a method, a macro, or a function with dots in its name. */
  #method(of: Cel, name: string, at: number): Cel {
    const args = this.#arguments();
    const macro = expandMacro(of, name, args, at);
    if (macro) return macro;
    const prefix = qualified(of);
    const whole = prefix === undefined ? '' : `${prefix}.${name}`;
    if (overloadsOf(whole)) return { op: 'call', name: whole, of: undefined, args, at };
    return { op: 'call', name, of, args, at };
  }

  #arguments(): readonly Cel[] {
    const out: Cel[] = [];
    if (this.#take(')')) return out;
    out.push(this.#expression(`{'[', '{', '(', ')', ${BEGINNINGS}`));
    while (this.#take(',')) out.push(this.#expression());
    this.#expect(')');
    return out;
  }

  #primary(expected: string): Cel {
    const t = this.#next;
    const { at } = t;
    if (t.type === 'name' && !WORDS.has(t.text) && t.text !== 'in') return this.#identifier();
    if (this.#take('(')) {
      const e = this.#expression();
      this.#expect(')');
      return e;
    }
    if (this.#take('[')) return { op: 'list', items: this.#items(), at };
    if (this.#take('{')) return { op: 'map', entries: this.#entries(), at };
    if (this.#is('.') && this.#tokens[this.#i + 1]?.type === 'name') {
      this.#i++;
      return this.#identifier();
    }
    const value = this.#literal();
    if (value !== undefined) return { op: 'value', value, at };
    throw this.#wrong(expected, (next) => this.#begins(next));
  }

  #begins({ type, text }: Token): boolean {
    if (type === 'sign') return '[{(.-!'.includes(text);
    return type !== 'end' && type !== 'escaped' && text !== 'in';
  }

  #identifier(): Cel {
    const { text: name, at } = this.#next;
    this.#i++;
    if (RESERVED.has(name)) throw new CelSyntaxError(`reserved identifier: ${name}`, at);
    const open = this.#next.at;
    if (!this.#take('(')) return { op: 'name', name, at };
    const args = this.#arguments();
    if (name === 'has' && args.length === 1) return expandHas(args, open);
    return { op: 'call', name, of: undefined, args, at: open };
  }

  /** Expects a comma, possibly trailing, or the closing token after an element. */
  #separated(end: string): void {
    if (this.#is(end)) return;
    if (!this.#take(',')) this.#expect(end, `{'${end}', ','}`);
    if (this.#is(',')) throw this.#wrong(`'${end}'`, (t) => t.text === end);
  }

  #items(): readonly Item[] {
    const out: Item[] = [];
    while (!this.#take(']')) {
      const optional = this.#take('?');
      out.push({ optional, value: this.#expression() });
      this.#separated(']');
    }
    return out;
  }

  #entries(readKey = (): Cel => this.#expression()): readonly Entry[] {
    const out: Entry[] = [];
    while (!this.#take('}')) {
      const optional = this.#take('?');
      const key = readKey();
      this.#expect(':');
      out.push({ optional, key, value: this.#expression() });
      this.#separated('}');
    }
    return out;
  }

  /** Returns the value of a literal; undefined when there is none. */
  #literal(): CelValue | undefined {
    const { at } = this.#next;
    const negative = this.#is('-') && this.#isNumber(this.#tokens[this.#i + 1]);
    if (negative) this.#i++;
    const { type, text } = this.#next;
    if (type === 'end' || type === 'sign' || type === 'escaped') return undefined;
    if (type === 'name' && !WORDS.has(text)) return undefined;
    this.#i++;
    switch (type) {
      case 'name':
        return WORDS.get(text);
      case 'string':
        return unquoted(text);
      case 'bytes':
        return bytesOf(text.slice(1));
      case 'float': {
        const n = Number(text);
        if (!Number.isFinite(n)) throw new CelSyntaxError('invalid double literal', at);
        return negative ? -n : n;
      }
      case 'uint': {
        const n = BigInt(text.slice(0, -1));
        if (n >= UINT_MAX) throw new CelSyntaxError('invalid uint literal', at);
        return new CelUint(n);
      }
      case 'int': {
        const n = negative ? -BigInt(text) : BigInt(text);
        if (n >= INT_MAX || n < -INT_MAX) throw new CelSyntaxError('invalid int literal', at);
        return n;
      }
    }
  }
}

/** Bytes of a literal: its characters in UTF-8, escapes of one byte as they are. */
function bytesOf(literal: string): Uint8Array {
  const out: number[] = [];
  const own = 0x10_ff00;
  const text = unquoted(literal, (byte) => String.fromCodePoint(own + byte));
  for (const c of text) {
    const p = c.codePointAt(0)!;
    if (p >= own && p < own + 256) out.push(p - own);
    else out.push(...encodeUtf8(c));
  }
  return Uint8Array.from(out);
}

/** A syntax tree or parse errors. */
export type Parsed = { readonly tree: Cel } | { readonly mistakes: readonly CelMistake[] };

/** Reads an expression. Models: cel-go parser */
export function parseCel(source: string): Parsed {
  const mistakes: CelMistake[] = [];
  const tokens = lexCel(source, mistakes);
  try {
    const tree = new Parser(tokens).whole();
    return mistakes.length > 0 ? { mistakes } : { tree };
  } catch (error) {
    if (!(error instanceof CelSyntaxError)) throw error;
    return { mistakes: [...mistakes, { at: error.at, message: error.message }] };
  }
}
