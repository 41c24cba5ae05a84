import { ComposeError } from '../Conversion.ts';
import type { Scope } from './interpolate.ts';
import { interpolate } from './interpolate.ts';

const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
};

/** A name, and the sign before its value if it has one. */
const HEAD = /^\s*(?:export\s+)?([\p{L}\p{N}_.[\]-]+)\s*(?:([=:])[ \t]*|$)/u;
const RAW_HEAD = /^\s*([^\s=#][^\s=]*)(?:(=)|$)/;

/** Returns what stands between double quotes without its escapes. `\0101` is an octal number. */
function unescaped(text: string): string {
  return text.replace(/\\([abfnrtv$"\\]|0[0-3][0-7]{2})/g, (_, code: string) =>
    code.length > 1 ? String.fromCharCode(parseInt(code, 8)) : (ESCAPES[code] ?? code),
  );
}

/** Returns the index of the quote that closes the one at `open`, or -1. */
function closingQuote(text: string, open: number): number {
  for (let i = open + 1; i < text.length; i++) {
    if (text[i] === '\\') i++;
    else if (text[i] === text[open]) return i;
  }
  return -1;
}

/**
 * Reads an env file as Compose does. `scopeAt` gets a line of this file and its variables so far;
 * errors have that line. A `raw` file has no quotes and no variables.
 */
export function readEnvFile(
  text: string,
  scopeAt: (line: number, own: ReadonlyMap<string, string>) => Scope,
  raw = false,
): ReadonlyMap<string, string> {
  const own = new Map<string, string>();
  const all = `${text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')}\n`;
  for (let at = 0, end = -1, line = 1; at < all.length;) {
    if (end < at) end = all.indexOf('\n', at);
    const row = all.slice(at, end);
    const scope = scopeAt(line, own);
    const [head = '', name, sign] = (raw ? RAW_HEAD : HEAD).exec(row) ?? [];
    const rest = row.slice(head.length);
    if (name === undefined) {
      if (!/^\s*(?:#|$)/.test(row))
        throw new ComposeError(line, {
          en: 'This line must have the form `NAME=VALUE`.',
          ko: '`NAME=VALUE` 형식이어야 합니다.',
        });
    } else if (sign === undefined) {
      const inherited = scope.valueOf(name);
      if (inherited !== undefined) own.set(name, inherited);
    } else if (raw) own.set(name, rest);
    else if (!/^["']/.test(rest)) own.set(name, interpolate(rest.split(' #')[0]!.trimEnd(), scope));
    else {
      const close = closingQuote(all, at + head.length);
      if (close < 0)
        throw new ComposeError(line, {
          en: 'This value is missing its closing quote.',
          ko: '따옴표가 닫히지 않았습니다.',
        });
      const inner = all.slice(at + head.length + 1, close);
      const isLiteral = rest[0] === "'";
      own.set(
        name,
        isLiteral ? inner.replaceAll("\\'", "'") : interpolate(unescaped(inner), scope),
      );
      line += inner.split('\n').length - 1;
      // The next variable may follow on the same line.
      at = close + 1;
      continue;
    }
    at = end + 1;
    line++;
  }
  return own;
}
