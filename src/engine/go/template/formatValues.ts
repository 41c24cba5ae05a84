// Models: Go's fmt

import { toBytes } from '../bytes.ts';
import { floatText } from '../floatText.ts';
import { goQuote } from '../goQuote.ts';
import type { Dict } from './templateValues.ts';
import {
  Bytes,
  checkTextLength,
  goTypeOf,
  integerOf,
  isDict,
  isNil,
  sortedKeys,
  TemplateLimit,
  typeName,
} from './templateValues.ts';

/** One `%…` of a format. */
interface Directive {
  readonly verb: string;
  readonly flags: string;
  readonly width?: number | undefined;
  readonly precision?: number | undefined;
}

const PLAIN: Directive = { verb: 'v', flags: '' };
const WIDTH_MAX = 1_000_000;
const PRECISION_MAX = 1000;
const BASES: Readonly<Record<string, readonly [base: number, prefix: string]>> = {
  v: [10, ''],
  d: [10, ''],
  b: [2, '0b'],
  o: [8, '0'],
  x: [16, '0x'],
  X: [16, '0X'],
};

function padded(text: string, { flags, width }: Directive, fill = flags.includes('0')): string {
  if (width === undefined) return text;
  const missing = Math.max(0, width - Array.from(text).length);
  if (flags.includes('-')) return text + ' '.repeat(missing);
  return (fill ? '0' : ' ').repeat(missing) + text;
}

/** Adds the sign, and zeros between it and the digits. */
function signed(digits: string, isNegative: boolean, d: Directive, fills: boolean): string {
  const plus = d.flags.includes('+') && d.verb !== 'v' ? '+' : d.flags.includes(' ') ? ' ' : '';
  const sign = isNegative ? '-' : plus;
  const zeros = fills && d.flags.includes('0') && !d.flags.includes('-');
  return padded(sign + digits.padStart(zeros ? (d.width ?? 0) - sign.length : 0, '0'), d, false);
}

function integerText(n: bigint, d: Directive): string | undefined {
  if (d.verb === 'c' || d.verb === 'q') {
    const c = n >= 0 && n <= 0x10_ffff ? String.fromCodePoint(Number(n)) : '\ufffd';
    const inner = c === '"' ? c : c === "'" ? "\\'" : goQuote(c).slice(1, -1);
    return padded(d.verb === 'c' ? c : `'${inner}'`, d);
  }
  if (!BASES[d.verb]) return undefined;
  const [base, prefix] = BASES[d.verb]!;
  const plain = n === 0n && d.precision === 0 ? '' : (n < 0 ? -n : n).toString(base);
  const digits = (d.verb === 'X' ? plain.toUpperCase() : plain).padStart(d.precision ?? 0, '0');
  return signed(
    (d.flags.includes('#') ? prefix : '') + digits,
    n < 0,
    d,
    d.precision === undefined,
  );
}

function numberText(v: number, d: Directive): string | undefined {
  if ('bxX'.includes(d.verb)) throw new TemplateLimit(`%${d.verb} of a float64`);
  if ((d.precision ?? 0) > PRECISION_MAX)
    throw new TemplateLimit(`a precision above ${PRECISION_MAX}`);
  const format = d.verb === 'v' ? 'g' : d.verb.toLowerCase();
  if (format !== 'e' && format !== 'f' && format !== 'g') return undefined;
  const text = floatText(v, format, d.precision ?? (format === 'g' ? undefined : 6));
  if (!Number.isFinite(v)) return padded(text, d, false);
  const size = text.replace(/^-/, '');
  return signed(d.verb < 'a' ? size.toUpperCase() : size, text.startsWith('-'), d, true);
}

function stringText(s: string, d: Directive): string | undefined {
  if (d.verb === 'x' || d.verb === 'X') {
    const bytes = toBytes(s).slice(0, d.precision);
    const pairs = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0'));
    const hex = pairs.join(d.flags.includes(' ') ? ' ' : '');
    return padded(d.verb === 'X' ? hex.toUpperCase() : hex, d);
  }
  if (!'vsq'.includes(d.verb)) return undefined;
  const cut = d.precision === undefined ? s : Array.from(s).slice(0, d.precision).join('');
  return padded(d.verb === 'q' ? goQuote(cut) : cut, d);
}

/** A verb applies to each element of a list, a map or a struct. */
function compositeText(v: object, d: Directive): string {
  let length = 0;
  const element = (x: unknown): string => {
    const text = isNil(x) ? '<nil>' : formatted(x, d);
    checkTextLength((length += text.length));
    return text;
  };
  if (v instanceof Bytes) {
    const text = d.verb === 'v' ? undefined : stringText(v.text, d);
    return text ?? formatted(Array.from(toBytes(v.text), BigInt), d);
  }
  const type = goTypeOf(v);
  const own = type?.text === undefined ? undefined : stringText(type.text, d);
  if (own !== undefined) return own;
  if (Array.isArray(v)) return `[${v.map(element).join(' ')}]`;
  if (isDict(v)) {
    const pairs = sortedKeys(v).map((key) => `${element(key)}:${element(v[key])}`);
    return `map[${pairs.join(' ')}]`;
  }
  const fields = Object.values(v as Dict).map(element);
  return `${type?.kind === 'ptr' ? '&' : ''}{${fields.join(' ')}}`;
}

function verbText(v: unknown, d: Directive): string | undefined {
  if (d.verb === 'T') return stringText(typeName(v), { ...d, verb: 's' });
  if (isNil(v)) return d.verb === 'v' ? padded('<nil>', d) : undefined;
  if (typeof v === 'string') return stringText(v, d);
  if (typeof v === 'number') return numberText(v, d);
  if (typeof v === 'boolean') return 'tv'.includes(d.verb) ? padded(String(v), d) : undefined;
  const integer = integerOf(v);
  return integer === undefined ? compositeText(v as object, d) : integerText(integer, d);
}

function withType(v: unknown, d = PLAIN): string {
  return isNil(v) ? '<nil>' : `${typeName(v)}=${formatted(v, { ...d, verb: 'v' })}`;
}

function formatted(v: unknown, d: Directive): string {
  return verbText(v, d) ?? `%!${d.verb}(${withType(v, d)})`;
}

/** Go's `%v`. */
export function plainText(v: unknown): string {
  return typeof v === 'string' ? v : formatted(v, PLAIN);
}

/** What an action prints. */
export function printedText(v: unknown): string {
  if (isNil(v)) return '<no value>';
  const type = goTypeOf(v);
  // An action follows a pointer to its struct.
  return type?.printed ?? (type?.kind === 'ptr' ? plainText(v).replace(/^&/, '') : plainText(v));
}

/** Concatenates values, with a space between two that are not strings. Models: fmt.Sprint */
export function sprint(values: readonly unknown[]): string {
  let out = '';
  values.forEach((v, i) => {
    const spaced = i > 0 && typeof v !== 'string' && typeof values[i - 1] !== 'string';
    out += (spaced ? ' ' : '') + plainText(v);
  });
  return out;
}

const DIRECTIVE = /%([-+# 0]*)(\*|\d*)(?:\.(\*|\d*))?(?:\[(\d+)\])?(.?)/gsu;

/** Models: fmt.Sprintf */
export function sprintf(format: string, values: readonly unknown[]): string {
  let [out, end, used, isReordered] = ['', 0, 0, false];
  const size = (text: string | undefined, mistake: string): number | undefined => {
    if (text !== '*') return text === undefined ? undefined : Number(text);
    const v = used < values.length ? values[used++] : undefined;
    const n = Number(integerOf(v));
    if (Math.abs(n) <= WIDTH_MAX) return n;
    out += `%!(${mistake})`;
    return undefined;
  };
  for (const match of format.matchAll(DIRECTIVE)) {
    const [all, flags = '', wide, precise, index, verb = ''] = match;
    checkTextLength(out.length);
    out += format.slice(end, match.index);
    end = match.index + all.length;
    const [width, precision] = [size(wide || undefined, 'BADWIDTH'), size(precise, 'BADPREC')];
    if (verb === '' || Math.max(width ?? 0, precision ?? 0) >= WIDTH_MAX * 10) {
      out += '%!(NOVERB)';
      end = format.length;
      break;
    }
    if ('pUO['.includes(verb) || (flags.includes('#') && !'boxX'.includes(verb)))
      throw new TemplateLimit(`${all} in printf`);
    isReordered ||= index !== undefined;
    const at = index === undefined ? used : Number(index) - 1;
    if (verb === '%') out += '%';
    else if (at < 0 || at >= values.length) out += `%!${verb}(${index ? 'BADINDEX' : 'MISSING'})`;
    else {
      const left = (width ?? 0) < 0 ? '-' : '';
      const d = { verb, flags: flags + left, width: width && Math.abs(width), precision };
      out += formatted(values[at], d);
      used = at + 1;
    }
  }
  out += format.slice(end);
  if (isReordered || used >= values.length) return out;
  const extra = values.slice(used).map((v) => withType(v));
  return `${out}%!(EXTRA ${extra.join(', ')})`;
}
