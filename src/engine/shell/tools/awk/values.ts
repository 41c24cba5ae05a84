import { checkCount, checkLength } from '../../limits.ts';
import { formatValue } from '../../text/formatValue.ts';
import type { Regex } from '../../text/Regex.ts';
import { compileRegex } from '../../text/Regex.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';

/** A value of awk. Text from the input compares as a number when it looks like one; null is unset. */
export type Value = number | string | null | { readonly input: string };

const NUMBER = /^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?\s*/;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\n': '',
};

/** Returns a string literal with its escape sequences replaced. */
export function unescaped(text: string): string {
  return text.replace(/\\([0-7]{1,3}|x[\da-fA-F]{1,2}|[ntrabfv"\\/\n])/g, (_, code: string) =>
    /^[\dx]/.test(code)
      ? String.fromCodePoint(Number(code.startsWith('x') ? `0${code}` : `0o${code}`))
      : (ESCAPES[code] ?? code),
  );
}

/** Returns the number at the beginning of a value. */
export function toNumber(v: Value): number {
  return typeof v === 'number' ? v : Number(NUMBER.exec(toText(v))?.[0] ?? 0);
}

/** Returns a value as text; `format` is for numbers with a fraction. */
export function toText(v: Value, format = '%.6g'): string {
  if (typeof v === 'number') return Number.isInteger(v) ? String(v) : sprintf(format, [v]);
  return typeof v === 'string' ? v : (v?.input ?? '');
}

/** Returns whether a value compares as a number. */
export function isNumeric(v: Value): boolean {
  if (v === null || typeof v !== 'object') return typeof v !== 'string';
  return NUMBER.exec(v.input)?.[0] === v.input;
}

/** Returns the truth of a value. */
export function isTrue(v: Value): boolean {
  return isNumeric(v) ? toNumber(v) !== 0 : toText(v) !== '';
}

/** Formats values as awk's printf does. */
export function sprintf(format: string, values: readonly Value[]): string {
  let [used, length] = [0, 0];
  const next = (): Value => {
    if (used < values.length) return values[used++]!;
    throw new ToolError(`run time error: not enough arguments passed to printf("${format}")`, 2);
  };
  const size = (text: string): number => (text === '*' ? toNumber(next()) : Number(text));
  return format.replace(
    /%([-+ #0]*)(\*|[1-9]\d*|)(\.\*|\.\d*|)l*([diuoxXeEfFgGsc%])/g,
    (...parts) => {
      const [, flags, width, dot, letter] = parts as [string, string, string, string, string];
      if (letter === '%') return letter;
      const conversion = {
        flags,
        letter,
        width: size(width),
        precision: dot === '' ? undefined : Math.max(0, size(dot.slice(1))),
      };
      const v = next();
      const char = (): string =>
        isNumeric(v) ? String.fromCharCode(toNumber(v)) : toText(v).slice(0, 1);
      const text = formatValue(
        letter === 's' ? toText(v) : letter === 'c' ? char() : toNumber(v),
        conversion,
      );
      checkLength((length += text.length));
      return text;
    },
  );
}

/** Multiplies repeatedly: the engines' own powers differ in the last digit. */
function power(base: number, exponent: number): number {
  if (exponent === 0.5) return Math.sqrt(base);
  if (!Number.isSafeInteger(exponent)) throw new NotModelled('powers with a fractional exponent');
  if (exponent <= 0) return exponent === 0 ? 1 : 1 / power(base, -exponent);
  return power(base * base, Math.floor(exponent / 2)) * (exponent % 2 === 0 ? 1 : base);
}

/** Applies one of `+ - * / % ^`. */
export function arithmetic(operator: string, left: Value, right: Value): number {
  const [a, b] = [toNumber(left), toNumber(right)];
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '^') return power(a, b);
  if (b === 0) throw new ToolError('division by zero', 2);
  return operator === '/' ? a / b : a % b;
}

/** Compiles a regular expression. Unlike in grep, a backslash escapes within brackets too. */
export function awkRegex(source: string): Regex {
  const posix = source.replace(
    /\\[^]|\[(\^?)(\]?(?:\\[^]|\[:\w+:\]|[^\\\]])*)(\]|$)/g,
    (...parts) => {
      const [whole, not, inside, close] = parts as [string, string, string | undefined, string];
      if (inside === undefined) return whole === '\\\\' ? whole : unescaped(whole);
      let [first, last] = ['', ''];
      const middle = inside.replace(/\\([^])/g, (_, c: string) => {
        if (c === ']') first = c;
        else if (c === '-') last = c;
        else return ESCAPES[c] ?? c;
        return '';
      });
      return `[${not}${first}${middle}${last}${close}`;
    },
  );
  return compileRegex(posix, 'extended');
}

/** Splits a text as the field separator `by` does. */
export function splitFields(text: string, by: string): string[] {
  if (text === '') return [];
  if (by === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (by.length <= 1) return text.split(by);
  const fields: string[] = [];
  let from = 0;
  for (const { start, end } of awkRegex(by).all(text)) {
    if (end === start) continue;
    checkCount(fields.push(text.slice(from, start)));
    from = end;
  }
  return [...fields, text.slice(from)];
}
