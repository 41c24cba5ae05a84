import { CelError } from '../CelError.ts';

function outOfRange(i: bigint): CelError {
  return new CelError(`index out of range: ${i}`);
}

function charAt(s: string, i: bigint): string {
  const all = Array.from(s);
  if (i < 0n || i > BigInt(all.length)) throw outOfRange(i);
  return all[Number(i)] ?? '';
}

function isAt(all: readonly string[], what: readonly string[], i: number): boolean {
  return what.every((c, n) => all[i + n] === c);
}

/** Index in characters from an offset on; -1 when the text is not there. */
function indexOf(s: string, what: string, from = 0n): bigint {
  const [all, wanted] = [Array.from(s), Array.from(what)];
  if (from < 0n) throw outOfRange(from);
  if (what === '') return from;
  for (let i = Number(from); i <= all.length - wanted.length; i++) {
    if (isAt(all, wanted, i)) return BigInt(i);
  }
  return -1n;
}

function lastIndexOf(s: string, what: string, from?: bigint): bigint {
  const [all, wanted] = [Array.from(s), Array.from(what)];
  if (what === '') return from ?? BigInt(all.length);
  if (from !== undefined && from < 0n) throw outOfRange(from);
  if (from !== undefined && from >= BigInt(all.length)) return -1n;
  const last = all.length - wanted.length;
  for (let i = Math.min(last, Number(from ?? BigInt(last))); i >= 0; i--) {
    if (isAt(all, wanted, i)) return BigInt(i);
  }
  return -1n;
}

function substring(s: string, from: bigint, to?: bigint): string {
  const all = Array.from(s);
  const length = BigInt(all.length);
  const end = to ?? length;
  if (to !== undefined && from > to) {
    throw new CelError(`invalid substring range. start: ${from}, end: ${to}`);
  }
  for (const i of [from, end]) if (i < 0n || i > length) throw outOfRange(i);
  return all.slice(Number(from), Number(end)).join('');
}

/**
 * Replaces at most `n` times; always for a negative `n`. An empty `old` matches before and after
 * each character.
 */
function replace(s: string, old: string, now: string, n = -1n): string {
  const parts = old === '' ? ['', ...Array.from(s), ''] : s.split(old);
  return parts.reduce((all, part, i) => all + (n < 0n || BigInt(i) <= n ? now : old) + part);
}

/** At most `n` parts, the last with the rest; all when it is negative. */
function split(s: string, by: string, n = -1n): readonly string[] {
  if (n === 0n) return [];
  const all = by === '' ? Array.from(s) : s.split(by);
  if (n < 0n || BigInt(all.length) <= n) return all;
  const last = Number(n) - 1;
  return [...all.slice(0, last), all.slice(last).join(by)];
}

const ESCAPES: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
};

/** Returns a text in quotes. */
export function quoted(s: string): string {
  return `"${Array.from(s, (c) => ESCAPES[c] ?? c).join('')}"`;
}

/** Models: cel-go common/types/string.go, ext/strings.go */
export const STRINGS = {
  charAt,
  contains: (s: string, what: string) => s.includes(what),
  endsWith: (s: string, what: string) => s.endsWith(what),
  join: (all: readonly string[], by = '') => all.join(by),
  lowerAscii: (s: string) => s.replace(/[A-Z]+/g, (c) => c.toLowerCase()),
  replace,
  split,
  startsWith: (s: string, what: string) => s.startsWith(what),
  substring,
  trim: (s: string) => s.replace(/^[\s\x85]+|[\s\x85]+$/gu, ''),
  upperAscii: (s: string) => s.replace(/[a-z]+/g, (c) => c.toUpperCase()),
  'strings.quote': quoted,
};

export { indexOf as indexOfText, lastIndexOf as lastIndexOfText };
