import type { CelMistake } from './CelError.ts';

type TokenType =
  | 'name'
  | 'escaped'
  | 'int'
  | 'uint'
  | 'float'
  | 'string'
  | 'bytes'
  | 'sign'
  | 'end';

/** A token of an expression. */
export interface Token {
  readonly type: TokenType;
  readonly text: string;
  /** Start offset. */
  readonly at: number;
}

const ESCAPE = String.raw`\\(?:[abfnrtv"'\\?${'`'}]|[0-3][0-7][0-7]|[xX][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})`;

/** A quoted string; it has escapes unless it is raw. */
const STRING = [
  String.raw`[rR]"""[^]*?"""`,
  String.raw`[rR]'''[^]*?'''`,
  String.raw`[rR]"[^"\n\r]*"`,
  String.raw`[rR]'[^'\n\r]*'`,
  String.raw`"""(?:${ESCAPE}|[^\\])*?"""`,
  String.raw`'''(?:${ESCAPE}|[^\\])*?'''`,
  String.raw`"(?:${ESCAPE}|[^\\"\n\r])*"`,
  String.raw`'(?:${ESCAPE}|[^\\'\n\r])*'`,
].join('|');

const SPACE = /(?:[\t \r\n\f]+|\/\/[^\n]*)+/y;

/** Token patterns in the order in which they are tried; the first match wins. */
const PATTERNS: readonly (readonly [TokenType, RegExp])[] = [
  ['bytes', new RegExp(`[bB](?:${STRING})`, 'y')],
  ['string', new RegExp(STRING, 'y')],
  ['name', /[A-Za-z_][A-Za-z0-9_]*/y],
  ['escaped', /`[A-Za-z0-9_.\-/ ]+`/y],
  ['float', /\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?/y],
  ['uint', /(?:0x[0-9a-fA-F]+|\d+)[uU]/y],
  ['int', /0x[0-9a-fA-F]+|\d+/y],
  ['sign', /&&|\|\||[<>=!]=|[-+*/%!<>?:.,()[\]{}]/y],
];

/** Invalid tokens: an unclosed quote with the rest of its line, or an incomplete operator. */
const NO_WORD = /[rRbB]*(["'])(?:[^\\\n\r]|\\.)*|[=&|][^]?|[^]/y;

/**
 * Splits an expression into tokens; adds invalid ones to `mistakes`.
 * Models: cel-go parser/gen/CEL.g4
 */
export function lexCel(source: string, mistakes: CelMistake[]): readonly Token[] {
  const out: Token[] = [];
  let at = 0;
  const take = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;
    return pattern.exec(source)?.[0];
  };
  const next = (): Token | undefined => {
    for (const [type, pattern] of PATTERNS) {
      const text = take(pattern);
      if (text !== undefined) return { type, text, at };
    }
    return undefined;
  };
  while (at < source.length) {
    const space = take(SPACE);
    if (space !== undefined) {
      at += space.length;
      continue;
    }
    const token = next();
    const text = token?.text ?? take(NO_WORD)!;
    if (token) out.push(token);
    else mistakes.push({ at, message: `Syntax error: token recognition error at: '${text}'` });
    at += text.length;
  }
  out.push({ type: 'end', text: '<EOF>', at });
  return out;
}

const ESCAPED: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

const ANY_ESCAPE =
  /\\(?:([0-3][0-7][0-7])|[xX]([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([^]))/g;

/** The text of a literal. In bytes, `\xff` is one byte and not a character. */
export function unquoted(literal: string, onByte = String.fromCodePoint): string {
  const raw = /^[rR]/.test(literal);
  const text = raw ? literal.slice(1) : literal;
  const quotes = /^(?:"""|''')/.test(text) ? 3 : 1;
  const inner = text.slice(quotes, -quotes);
  if (raw) return inner;
  return inner.replace(ANY_ESCAPE, (_, ...groups: (string | undefined)[]) => {
    const [octal, hex, u, long, c = ''] = groups;
    if (octal !== undefined) return onByte(parseInt(octal, 8));
    if (hex !== undefined) return onByte(parseInt(hex, 16));
    const point = u ?? long;
    return point === undefined ? (ESCAPED[c] ?? c) : String.fromCodePoint(parseInt(point, 16));
  });
}
