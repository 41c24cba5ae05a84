import { base64Encode, base64Text } from '../../../go/base64.ts';
import { parseRfc3339, rfc3339 } from '../../../sim/rfc3339.ts';
import { checkLength } from '../../limits.ts';
import { byteLength, toBytes } from '../../../go/bytes.ts';
import { compileRegex } from '../../text/Regex.ts';
import { NotModelled } from '../../ToolError.ts';
import { NESTING_MAX, readJsonValues } from './JsonReader.ts';
import type { Value } from './values.ts';
import {
  compare,
  described,
  entriesOf,
  isArray,
  isObject,
  JqError,
  refuse,
  toJson,
  toText,
  typeOf,
  withPath,
} from './values.ts';
import { formatTime } from '../../text/formatTime.ts';

/** A function with one result for each combination of its arguments' values. */
export type SimpleFunction = (input: Value, ...args: Value[]) => Value;

const text = (v: Value, why = 'is not a string'): string =>
  typeof v === 'string' ? v : refuse(v, why);
const array = (v: Value, why = 'is not an array'): readonly Value[] =>
  isArray(v) ? v : refuse(v, why);
const record = (o: Record<string, Value>): Value => new Map(Object.entries(o));
const codePoints = (s: string): number =>
  /[\ud800-\udbff]/.test(s) ? Array.from(s).length : s.length;

/** Returns a value that must be a number. */
export const number = (v: Value): number =>
  typeof v === 'number' ? v : refuse(v, 'number required');

/** Returns a value that must be a path. */
export function path(v: Value): readonly Value[] {
  if (!isArray(v)) throw new JqError('Path must be specified as an array');
  if (v.length > NESTING_MAX) throw new JqError('Path too deep');
  return v;
}

/** Returns the object of alternating keys and values. */
export function objectFromPairs(parts: readonly Value[]): Value {
  const object = new Map<string, Value>();
  for (let i = 0; i < parts.length; i += 2) {
    const key = parts[i]!;
    if (typeof key !== 'string') throw new JqError(`Cannot use ${described(key)} as object key`);
    object.set(key, parts[i + 1]!);
  }
  return object;
}

function groups(items: Value, keys: Value): Value {
  const all = array(items, 'cannot be sorted, as it is not an array');
  const sorted = [...array(keys).entries()].sort((a, b) => compare(a[1], b[1]));
  const found: Value[][] = [];
  for (const [i, [at, key]] of sorted.entries()) {
    if (i === 0 || compare(sorted[i - 1]![1], key) !== 0) found.push([]);
    found.at(-1)!.push(all[at] ?? null);
  }
  return found;
}

function matches(input: Value, pattern: Value, options: Value): Value {
  const s = text(input, 'cannot be matched, as it is not a string');
  const flags = text(options ?? '');
  if (/[^gi]/.test(flags)) throw new NotModelled(`the flags "${flags}" of a regular expression`);
  const regex = compileRegex(text(pattern), 'perl', flags.includes('i'));
  const found = flags.includes('g') ? regex.all(s) : [regex.exec(s) ?? []].flat();
  const isNarrow = codePoints(s) === s.length;
  if (!isNarrow) checkLength(s.length * found.length);
  return found.map((m) => {
    const [whole, ...parts] = m.starts.map((start, i) => ({
      offset: start < 0 || isNarrow ? start : codePoints(s.slice(0, start)),
      length: codePoints(m.groups[i] ?? ''),
      string: m.groups[i] ?? null,
    }));
    const captures = parts.map((p, i) => record({ ...p, name: regex.names[i + 1] || null }));
    return record({ ...whole, captures });
  });
}

function row(items: readonly Value[], separator: string, quote: (s: string) => string): string {
  checkLength(items.length * separator.length);
  const cell = (v: Value): string => {
    if (isArray(v) || isObject(v)) refuse(v, 'is not valid in a row');
    return typeof v === 'string' ? quote(v) : toText(v ?? '');
  };
  return items.map(cell).join(separator);
}

const ENTITIES: Readonly<Record<string, string>> = {
  '<': 'lt',
  '>': 'gt',
  '&': 'amp',
  "'": 'apos',
  '"': 'quot',
};
const percent = (byte: number): string => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;

/** The built-in functions without side effects, by name and arity. */
export const FUNCTIONS: Readonly<Record<string, SimpleFunction>> = {
  'error/0'(v) {
    throw new JqError(v);
  },
  'length/0'(v) {
    if (typeof v === 'boolean') refuse(v, 'has no length');
    if (typeof v === 'string') return codePoints(v);
    return isArray(v) ? v.length : isObject(v) ? v.size : Math.abs(v ?? 0);
  },
  'utf8bytelength/0': (v) => byteLength(text(v)),
  'type/0': typeOf,
  'keys_unsorted/0': (v) => (isArray(v) || isObject(v) ? [...v.keys()] : refuse(v, 'has no keys')),
  'has/1'(v, key) {
    if (v === null) return false;
    if (isObject(v) && typeof key === 'string') return v.has(key);
    if (isArray(v) && typeof key === 'number') return key >= 0 && key < v.length;
    throw new JqError(`Cannot check whether ${typeOf(v)} has a ${typeOf(key)} key`);
  },
  'setpath/2': (v, at, to) => withPath(v, path(at), to),
  '_groups/1': groups,
  '_matches/2': matches,
  'tostring/0': toText,
  'tojson/0': (v) => toJson(v),
  'fromjson/0'(v) {
    const all = readJsonValues(text(v, 'only strings can be parsed'));
    return all.length === 1 ? all[0]! : refuse(v, 'is not one JSON value');
  },
  'tonumber/0'(v) {
    const n = /^[-+.\deE]+$/.test(toText(v)) ? Number(toText(v)) : NaN;
    return Number.isNaN(n) ? refuse(v, 'cannot be parsed as a number') : n;
  },
  'infinite/0': () => Infinity,
  'floor/0': (v) => Math.floor(number(v)),
  'ceil/0': (v) => Math.ceil(number(v)),
  'trunc/0': (v) => Math.trunc(number(v)),
  'round/0': (v) => Math.sign(number(v)) * Math.round(Math.abs(number(v))),
  'sqrt/0': (v) => Math.sqrt(number(v)),
  'abs/0': (v) => Math.abs(number(v)),
  'ascii_downcase/0': (v) => text(v).replace(/[A-Z]+/g, (s) => s.toLowerCase()),
  'ascii_upcase/0': (v) => text(v).replace(/[a-z]+/g, (s) => s.toUpperCase()),
  'ltrim/0': (v) => text(v).trimStart(),
  'rtrim/0': (v) => text(v).trimEnd(),
  'startswith/1': (v, head) => text(v).startsWith(text(head)),
  'endswith/1': (v, tail) => text(v).endsWith(text(tail)),
  'explode/0': (v) => Array.from(text(v), (c) => c.codePointAt(0)!),
  'implode/0': (v) =>
    array(v)
      .map((n) => String.fromCodePoint(Math.min(number(n) >>> 0, 0x10_ffff)))
      .join(''),
  'join/1': (v, by) =>
    row(
      entriesOf(v).map(([, x]) => x),
      text(by),
      String,
    ),
  'todate/0': (v) => rfc3339(Math.floor(number(v)) * 1e6),
  '_strftime/1': (v, format) => formatTime(text(format), Math.floor(number(v)) * 1e6),
  'pow/2'(_, base, exponent) {
    const n = number(exponent);
    if (!Number.isInteger(n) || Math.abs(n) > 1024) throw new NotModelled(`the exponent ${n}`);
    let product = 1;
    for (let i = Math.abs(n); i > 0; i--) product *= number(base);
    return n < 0 ? 1 / product : product;
  },
  'fromdate/0'(v) {
    const at = /:\d\dZ$/.test(text(v)) ? parseRfc3339(text(v)) : undefined;
    if (at !== undefined) return at / 1e6;
    throw new JqError(`date ${toJson(v)} does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  },
  '@text/0': toText,
  '@json/0': (v) => toJson(v),
  '@base64/0': (v) => base64Encode(toText(v)),
  '@base64d/0'(v) {
    const data = toText(v);
    if (!/^[A-Za-z\d+/]*={0,2}$/.test(data)) refuse(data, 'is not valid base64 data');
    return base64Text(data.padEnd(Math.ceil(data.length / 4) * 4, '='));
  },
  '@html/0': (v) => toText(v).replace(/[<>&'"]/g, (c) => `&${ENTITIES[c]};`),
  '@uri/0': (v) => toText(v).replace(/[^\w.~-]+/g, (s) => Array.from(toBytes(s), percent).join('')),
  '@csv/0': (v) =>
    row(
      array(v, 'cannot be csv-formatted, only array'),
      ',',
      (s) => `"${s.replaceAll('"', '""')}"`,
    ),
  '@tsv/0': (v) =>
    row(array(v, 'cannot be tsv-formatted, only array'), '\t', (s) =>
      s.replace(/[\\\t\r\n]/g, (c) => JSON.stringify(c).slice(1, -1)),
    ),
  '@sh/0': (v) =>
    (isArray(v) ? v : [v])
      .map((x) => (x === null ? 'null' : row([x], '', (s) => `'${s.replaceAll("'", "'\\''")}'`)))
      .join(' '),
};
