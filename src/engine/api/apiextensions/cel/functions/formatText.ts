import { encodeUtf8, hexText } from '../bytes.ts';
import { CelError } from '../CelError.ts';
import type { CelMap, CelValue } from '../CelValue.ts';
import {
  CelDuration,
  CelOpaque,
  CelOptional,
  CelTimestamp,
  CelTypeValue,
  CelUint,
  numberOf,
  runtimeName,
  typeNameOf,
} from '../CelValue.ts';
import { CONVERSIONS } from './conversions.ts';

/** The types that a clause accepts, and the error for others. */
interface Takes {
  readonly types: readonly string[];
  readonly rule: string;
}

const TEXT: Takes = {
  types: 'string bool bytes int uint double map list type duration timestamp null'.split(' '),
  rule: 'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
};
const FIXED: Takes = {
  types: ['double', 'string'],
  rule: 'fixed-point clause can only be used on doubles',
};
const SCIENTIFIC: Takes = {
  types: ['double', 'string'],
  rule: 'scientific clause can only be used on doubles',
};
const DECIMAL: Takes = {
  types: ['int', 'uint'],
  rule: 'decimal clause can only be used on integers',
};
const OCTAL: Takes = {
  types: ['int', 'uint'],
  rule: 'octal clause can only be used on integers',
};
const BINARY: Takes = {
  types: ['int', 'uint', 'bool'],
  rule: 'only integers and bools can be formatted as binary',
};
const HEX: Takes = {
  types: ['int', 'uint', 'string', 'bytes'],
  rule: 'only integers, byte buffers, and strings can be formatted as hex',
};

function refusal({ rule }: Takes, type: string): string {
  return `error during formatting: ${rule}, was given ${runtimeName(type)}`;
}

function wrong(takes: Takes, v: CelValue): CelError {
  return new CelError(refusal(takes, typeNameOf(v)));
}

/** A number with commas between thousands, as the locale en_US has it. */
function grouped(text: string): string {
  const [whole = '', fraction] = text.split('.');
  const groups = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return fraction === undefined ? groups : `${groups}.${fraction}`;
}

function special(v: number): string | undefined {
  if (Number.isFinite(v)) return undefined;
  return Number.isNaN(v) ? 'NaN' : v > 0 ? '∞' : '-∞';
}

/** Also accepts the strings `NaN`, `Infinity` and `-Infinity`. */
function doubleIn(v: CelValue, takes: Takes): number {
  if (typeof v === 'number') return v;
  if (v === 'NaN') return NaN;
  if (v === 'Infinity' || v === '-Infinity') return Number(v);
  throw wrong(takes, v);
}

function fixed(v: CelValue, digits = 6): string {
  const n = doubleIn(v, FIXED);
  return special(n) ?? grouped(n.toFixed(digits));
}

const RAISED = '⁰¹²³⁴⁵⁶⁷⁸⁹';

/** Always prints six digits, regardless of the clause's precision, as upstream does. */
function scientific(v: CelValue): string {
  const n = doubleIn(v, SCIENTIFIC);
  const [mantissa = '', exponent = ''] = n.toExponential(6).split('e');
  const size = exponent.slice(1).padStart(2, '0');
  const raised = Array.from(size, (c) => RAISED[Number(c)]).join('');
  return special(n) ?? `${mantissa}×10${exponent.startsWith('-') ? '⁻' : ''}${raised}`;
}

function wholeIn(v: CelValue): bigint | undefined {
  const n = numberOf(v);
  return typeof n === 'bigint' ? n : undefined;
}

function decimal(v: CelValue): string {
  if (typeof v === 'number' && !Number.isFinite(v)) return special(v)!;
  const n = wholeIn(v);
  if (n === undefined) throw wrong(DECIMAL, v);
  return String(n);
}

function binary(v: CelValue): string {
  const n = typeof v === 'boolean' ? BigInt(v) : wholeIn(v);
  if (n === undefined) throw wrong(BINARY, v);
  return n.toString(2);
}

function octal(v: CelValue): string {
  const n = wholeIn(v);
  if (n === undefined) throw wrong(OCTAL, v);
  return n.toString(8);
}

function hexadecimal(v: CelValue): string {
  const n = wholeIn(v);
  if (n !== undefined) return n.toString(16);
  const bytes = typeof v === 'string' ? encodeUtf8(v) : v;
  if (bytes instanceof Uint8Array) return hexText(bytes);
  throw wrong(HEX, v);
}

/** Formats a value inside a list or map, where strings are quoted. */
function inside(v: CelValue): string {
  if (typeof v === 'number') return fixed(v);
  if (typeof v === 'string') return JSON.stringify(v);
  if (v instanceof CelTimestamp) return `timestamp("${plain(v)}")`;
  if (v instanceof CelDuration) return `duration("${plain(v)}")`;
  return plain(v);
}

function plain(v: CelValue): string {
  if (v === null) return 'null';
  if (Array.isArray(v)) return `[${(v as readonly CelValue[]).map(inside).join(', ')}]`;
  if (v instanceof Map) {
    const pairs = [...(v as CelMap)].map(([k, x]) => `${inside(k)}:${inside(x)}`);
    return `{${pairs.sort().join(', ')}}`;
  }
  if (v instanceof CelTypeValue) return v.name;
  if (v instanceof CelOptional || v instanceof CelOpaque) throw wrong(TEXT, v);
  return v instanceof CelUint ? String(v.value) : CONVERSIONS.string(v);
}

interface Clause {
  readonly takes: Takes;
  readonly write: (v: CelValue, digits?: number) => string;
}

const CLAUSES: Readonly<Record<string, Clause>> = {
  s: { takes: TEXT, write: plain },
  d: { takes: DECIMAL, write: decimal },
  f: { takes: FIXED, write: fixed },
  e: { takes: SCIENTIFIC, write: scientific },
  b: { takes: BINARY, write: binary },
  x: { takes: HEX, write: hexadecimal },
  X: { takes: HEX, write: (v) => hexadecimal(v).toUpperCase() },
  o: { takes: OCTAL, write: octal },
};

/** A clause of a format string, with the text after it. */
interface Piece {
  readonly clause: Clause;
  readonly digits: number | undefined;
  readonly after: string;
}

/** Splits a format string at its clauses. Throws for an unknown clause. */
function piecesOf(text: string): { readonly before: string; readonly pieces: readonly Piece[] } {
  const [before = '', ...rest] = text.split(/(%%|%(?:\.\d+)?[^]?)/u);
  let start = before;
  const pieces: Piece[] = [];
  const put = (more: string): void => {
    const last = pieces.pop();
    if (last) pieces.push({ ...last, after: last.after + more });
    else start += more;
  };
  for (let i = 0; i < rest.length; i += 2) {
    const [, precision, letter = ''] = /^%(?:\.(\d+))?([^]?)$/u.exec(rest[i]!)!;
    if (letter === '%') put('%');
    else if (letter === '') throw new CelError('unexpected end of string');
    else if (!Object.hasOwn(CLAUSES, letter)) {
      const why = `unrecognized formatting clause "${letter}"`;
      throw new CelError(`could not parse formatting clause: ${why}`);
    } else {
      const digits = precision === undefined ? undefined : Number(precision);
      pieces.push({ clause: CLAUSES[letter]!, digits, after: '' });
    }
    put(rest[i + 1] ?? '');
  }
  return { before: start, pieces };
}

/** Fills the clauses of a text with values. Models: cel-go ext/formatting.go */
export function formatText(text: string, args: readonly CelValue[]): string {
  const { before, pieces } = piecesOf(text);
  return pieces.reduce((out, { clause, digits, after }, i) => {
    if (i >= args.length) throw new CelError(`index ${i} out of range`);
    return out + clause.write(args[i]!, digits) + after;
  }, before);
}

/** Checks a format string against its argument types; `arg` is the mismatching argument. */
export function formatMistake(
  text: string,
  types: readonly string[],
): { readonly message: string; readonly arg?: number } | undefined {
  try {
    const { pieces } = piecesOf(text);
    for (const [arg, { clause }] of pieces.entries()) {
      const type = types[arg];
      if (type === undefined) return { message: `index ${arg} out of range` };
      const fits = type === 'dyn' || clause.takes.types.includes(type);
      if (!fits) return { message: refusal(clause.takes, type), arg };
    }
    if (types.length <= pieces.length) return undefined;
    const counts = `(expected ${pieces.length}, got ${types.length})`;
    return { message: `too many arguments supplied to string.format ${counts}` };
  } catch (error) {
    if (error instanceof CelError) return { message: error.message };
    throw error;
  }
}
