import { checkLength } from '../../../../engine/shell/limits.ts';
import { byteLength, sliceBytes, toBytes } from '../../../../engine/go/bytes.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import { plainText } from '../../../../engine/go/template/formatValues.ts';
import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { isNil, takes, TemplateLimit } from '../../../../engine/go/template/templateValues.ts';
import { stringList, stringMap, toText, toTexts } from './types.ts';

const SPACE = /\p{White_Space}/u;
const onText = (f: (s: string) => unknown) => takes('string', f);
const onTwo = (f: (a: string, s: string) => unknown) => takes('string string', f);
const joining = (f: (v: unknown) => string) =>
  takes('...tree', (...all: unknown[]) =>
    all
      .filter((v) => !isNil(v))
      .map(f)
      .join(' '),
  );

/** Go changes the case letter by letter, and keeps a letter that would become two. */
const byLetter = (change: (c: string) => string) => (s: string) =>
  s.replace(/\p{L}/gu, (c) => (change(c).length === c.length ? change(c) : c));
const upper = byLetter((c) => c.toUpperCase());
const lower = byLetter((c) => c.toLowerCase());

/** Two of Sprig's functions take each byte for a character, which garbles a text beyond ASCII. */
const byteByByte = (s: string): string =>
  Array.from(toBytes(s), (byte) => String.fromCharCode(byte)).join('');

function trimmed(s: string, isCut: (c: string) => boolean): string {
  const all = Array.from(s);
  const from = all.findIndex((c) => !isCut(c));
  return from < 0 ? '' : all.slice(from, all.findLastIndex((c) => !isCut(c)) + 1).join('');
}

function repeat(count: number, s: string): string {
  if (count < 0) throw new Error('strings: negative Repeat count');
  checkLength(count * s.length);
  return s.repeat(count);
}

function split(separator: string, s: string, n = -1): string[] {
  const parts = separator === '' ? Array.from(s) : s.split(separator);
  if (n < 0 || n >= parts.length) return parts;
  return n === 0 ? [] : [...parts.slice(0, n - 1), parts.slice(n - 1).join(separator)];
}

const numbered = (parts: readonly string[]) =>
  stringMap(Object.fromEntries(parts.map((part, i) => [`_${i}`, part])));

function replace(old: string, by: string, s: string): string {
  const parts = old === '' ? ['', ...Array.from(s), ''] : s.split(old);
  checkLength(parts.length * by.length);
  return parts.join(by);
}

function indent(n: number, s: string): string {
  const pad = repeat(n, ' ');
  return pad + replace('\n', `\n${pad}`, s);
}

function substring(start: number, end: number, s: string): string {
  const length = byteLength(s);
  const [from, to] = start < 0 ? [0, end] : [start, end < 0 || end > length ? length : end];
  const refuse = (bounds: string): never => {
    throw new Error(`runtime error: slice bounds out of range ${bounds}`);
  };
  if (to < 0 || to > length) refuse(`[:${to}]${to < 0 ? '' : ` with length ${length}`}`);
  return from > to ? refuse(`[${from}:${to}]`) : sliceBytes(s, from, to);
}

/** Cuts a text to a width, with dots at each end that is cut, so that `offset` stays visible. */
function abbreviate(offset: number, width: number, s: string): string {
  const length = byteLength(s);
  if (width < 4 || (offset > 0 && width < 7) || length <= width) return s;
  const from = Math.min(offset, length - (width - 3));
  if (from <= 4) return `${sliceBytes(s, 0, width - 3)}...`;
  return `...${from + width - 3 < length ? abbreviate(0, width - 3, sliceBytes(s, from)) : sliceBytes(s, from)}`;
}

function wrap(width: number, lineEnd: string, text: string, cutsWords: boolean): string {
  if (byteLength(text) !== text.length) throw new TemplateLimit('wrap of a text beyond ASCII');
  const [max, lines] = [Math.max(1, width), [] as string[]];
  let at = 0;
  while (text.length - at > max) {
    if (text[at] === ' ') {
      at++;
      continue;
    }
    const last = text.slice(at, at + max + 1).lastIndexOf(' ');
    const end = last >= 0 ? at + last : cutsWords ? at + max : text.indexOf(' ', at + max);
    if (end < 0) break;
    lines.push(text.slice(at, end));
    at = last < 0 && cutsWords ? end : end + 1;
  }
  checkLength(lines.length * lineEnd.length);
  return [...lines, text.slice(at)].join(lineEnd || '\n');
}

/** A word of an identifier: `HTTP`, `Server`, `bld4`, `2xx`. */
const WORD =
  /(?:\p{Lu}+(?=\p{Lu}\p{Ll})|\p{Lu}\p{Ll}+|\p{Lu}+|\p{Ll}+|[^\p{Lu}\p{Ll}\p{N}\p{P}\s]+)(?:\p{N}+(?![\p{Ll}\p{N}]))?|\p{N}[\p{N}\p{Ll}]*/gu;

const connected = (connector: string) =>
  onText((s) => {
    let end = -1;
    const words = s.replace(WORD, (word, at: number) => {
      const follows = at === end;
      end = at + word.length;
      return follows ? connector + word : word;
    });
    return lower(words).replace(/[-_\s]/g, connector);
  });

function pascalCase(s: string): string {
  if (/^[-_\s]+$/.test(s)) return s + s.at(-1)!;
  return s.replace(/(^[-_\s]*|[-_\s])(?:(\p{Lu}+)|([^-_\s]))/gu, (...match: string[]) => {
    const [, before = '', capitals, other = '', at] = match;
    const start = capitals ? capitals[0]! + lower(capitals.slice(1)) : upper(other);
    return (Number(at) === 0 ? before : '') + start;
  });
}

const trimAll = onTwo((cut, s) => trimmed(s, (c) => cut.includes(c)));

/** Functions for texts. Positions count bytes. Models: Masterminds/sprig strings.go */
export const STRING_FUNCTIONS: Functions = {
  hello: takes('', () => 'Hello!'),
  toString: takes('tree', toText),
  toStrings: takes('tree', (v: unknown) => stringList(toTexts(v))),
  quote: joining((v) => goQuote(toText(v))),
  squote: joining((v) => `'${plainText(v)}'`),
  cat: joining(plainText),
  upper: onText(upper),
  lower: onText(lower),
  title: onText((s) => s.replace(/(?<![\w\x80-\u{10ffff}])\p{Ll}/gu, upper)),
  untitle: onText((s) => s.replace(/(?<!\S)\S/gu, lower)),
  swapcase: onText((s) => s.replace(/\p{L}/gu, (c) => (lower(c) === c ? upper(c) : lower(c)))),
  initials: onText(
    (s) =>
      byteByByte(s)
        .match(/(?<![^\s\x85])[^\s\x85]/g)
        ?.join('') ?? '',
  ),
  camelcase: onText(pascalCase),
  snakecase: connected('_'),
  kebabcase: connected('-'),
  trim: onText((s) => trimmed(s, (c) => SPACE.test(c))),
  trimAll,
  trimall: trimAll,
  nospace: onText((s) => (SPACE.test(byteByByte(s)) ? byteByByte(s).replace(/[\s\x85]/g, '') : s)),
  trimPrefix: onTwo((start, s) => (s.startsWith(start) ? s.slice(start.length) : s)),
  trimSuffix: onTwo((end, s) => (s.endsWith(end) ? s.slice(0, s.length - end.length) : s)),
  contains: onTwo((part, s) => s.includes(part)),
  hasPrefix: onTwo((start, s) => s.startsWith(start)),
  hasSuffix: onTwo((end, s) => s.endsWith(end)),
  replace: takes('string string string', replace),
  repeat: takes('int string', repeat),
  indent: takes('int string', indent),
  nindent: takes('int string', (n: number, s: string) => `\n${indent(n, s)}`),
  trunc: takes('int string', (n: number, s: string) =>
    n < 0 ? sliceBytes(s, n) : sliceBytes(s, 0, n),
  ),
  substr: takes('int int string', substring),
  abbrev: takes('int string', (width: number, s: string) => abbreviate(0, width, s)),
  abbrevboth: takes('int int string', abbreviate),
  wrap: takes('int string', (width: number, s: string) => wrap(width, '', s, false)),
  wrapWith: takes('int string string', (n: number, end: string, s: string) =>
    wrap(n, end, s, true),
  ),
  plural: takes('string string int', (one: string, many: string, n: number) =>
    n === 1 ? one : many,
  ),
  splitList: onTwo((separator, s) => stringList(split(separator, s))),
  split: onTwo((separator, s) => numbered(split(separator, s))),
  splitn: takes('string int string', (by: string, n: number, s: string) =>
    numbered(split(by, s, n)),
  ),
  join: takes('string tree', (separator: string, v: unknown) => {
    const parts = toTexts(v);
    checkLength(parts.length * separator.length);
    return parts.join(separator);
  }),
};
