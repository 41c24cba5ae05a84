import { base64ErrorAt, base64Text } from '../base64.ts';
import { byteLength, fromBytes, toBytes } from '../bytes.ts';
import { escapeHtml } from '../escapeHtml.ts';
import { plainText, printedText, sprint, sprintf } from './formatValues.ts';
import type { Functions } from './templateValues.ts';
import {
  Bytes,
  goTypeOf,
  Int,
  integerOf,
  isDict,
  isNil,
  isTruth,
  reflectKind,
  takes,
  TemplateLimit,
  typeName,
  valueAt,
} from './templateValues.ts';

const escaping = (escape: (text: string) => string) =>
  takes('...tree', (...args: unknown[]) =>
    escape(sprint(args.map((v) => (isNil(v) ? printedText(v) : v)))),
  );

/** The functions of every template, except `and` and `or`. Models: text/template funcs.go */
export const TEMPLATE_FUNCTIONS: Functions = {
  call: takes('any ...any', () => {
    throw new TemplateLimit('the template function call');
  }),
  eq: takes('any ...any', (first: unknown, ...rest: unknown[]) => {
    if (rest.length === 0) throw new Error('missing argument for comparison');
    return rest.some((v) => equals(first, v));
  }),
  ge: takes('any any', (a: unknown, b: unknown) => !less(a, b)),
  gt: takes('any any', (a: unknown, b: unknown) => !less(a, b) && !equals(a, b)),
  html: escaping(escapeHtml),
  index: takes('any ...any', (v: unknown, ...indexes: unknown[]) => {
    if (isNil(v)) throw new Error('index of untyped nil');
    return indexes.reduce(indexed, v);
  }),
  js: escaping((text) => text.replace(/[\\'"<>&=]|[^\p{L}\p{M}\p{N}\p{P}\p{S} \x7f]/gu, jsEscape)),
  le: takes('any any', (a: unknown, b: unknown) => less(a, b) || equals(a, b)),
  len: takes('any', (v: unknown) => new Int(lengthOf(v))),
  lt: takes('any any', less),
  ne: takes('any any', (a: unknown, b: unknown) => !equals(a, b)),
  not: takes('any', (v: unknown) => !isTruth(v)),
  print: takes('...tree', (...args: unknown[]) => sprint(args)),
  printf: takes('string ...tree', (format: string, ...args: unknown[]) => sprintf(format, args)),
  println: takes('...tree', (...args: unknown[]) => `${args.map(plainText).join(' ')}\n`),
  slice: takes('any ...any', sliced),
  urlquery: escaping((text) => percentEncoded(text, /[\w.~ -]/).replaceAll(' ', '+')),
};

/** What kubectl adds. Models: k8s.io/cli-runtime pkg/printers template.go */
export const KUBECTL_FUNCTIONS: Functions = {
  base64decode: takes('string', decoded),
  exists: takes('any ...any', exists),
};

const hex = (n: number, digits: number): string =>
  n.toString(16).toUpperCase().padStart(digits, '0');

function jsEscape(c: string): string {
  return '\\\'"'.includes(c) ? `\\${c}` : `\\u${hex(c.codePointAt(0)!, 4)}`;
}

/** Writes each byte that `kept` does not match as `%XX`. */
export function percentEncoded(text: string, kept: RegExp): string {
  return Array.from(toBytes(text), (byte) => {
    const c = String.fromCharCode(byte);
    return kept.test(c) ? c : `%${hex(byte, 2)}`;
  }).join('');
}

function decoded(v: string): string {
  const at = base64ErrorAt(v);
  if (at !== undefined)
    throw new Error(`base64 decode failed: illegal base64 data at input byte ${at}`);
  return base64Text(v);
}

/** Values of the same class are comparable; '' for values that are not basic. */
function classOf(v: unknown): string {
  if (integerOf(v) !== undefined) return 'integer';
  return typeof v === 'object' || v === undefined ? '' : typeof v;
}

function incompatible(a: unknown, b: unknown): Error {
  return new Error(`incompatible types for comparison: ${typeName(a)} and ${typeName(b)}`);
}

function equals(a: unknown, b: unknown): boolean {
  const isUnset = (v: unknown): boolean => isNil(v) || goTypeOf(v)?.isNil === true;
  if (isNil(a) || isNil(b)) return isUnset(a) && isUnset(b);
  if (classOf(a) !== classOf(b)) throw incompatible(a, b);
  if (classOf(a) !== '') return (integerOf(a) ?? a) === (integerOf(b) ?? b);
  if (reflectKind(a) !== reflectKind(b)) {
    const shown = [a, typeName(a), typeName(b), b];
    throw new Error(sprintf('non-comparable types %s: %v, %s: %v', shown));
  }
  if (isUnset(a) || isUnset(b)) return isUnset(a) && isUnset(b);
  if (goTypeOf(a)?.kind) return reflectKind(a) === 'ptr' ? a === b : plainText(a) === plainText(b);
  throw new Error(sprintf('non-comparable type %s: %v', [b, typeName(b)]));
}

function less(a: unknown, b: unknown): boolean {
  if (classOf(a) === '' || classOf(b) === '') throw new Error('invalid type for comparison');
  if (classOf(a) !== classOf(b)) throw incompatible(a, b);
  if (typeof a === 'boolean') throw new Error('invalid type for comparison');
  return ((integerOf(a) ?? a) as number) < ((integerOf(b) ?? b) as number);
}

function lengthOf(v: unknown): number {
  if (v === undefined) throw new Error('reflect: call of reflect.Value.Type on zero Value');
  if (v === null) throw new Error('len of nil pointer');
  if (typeof v === 'string') return byteLength(v);
  if (v instanceof Bytes) return byteLength(v.text);
  if (Array.isArray(v)) return v.length;
  if (isDict(v)) return Object.keys(v).length;
  throw new Error(`len of type ${typeName(v).replace(/^\*/, '')}`);
}

/** Returns the value at an index or key. */
function indexed(v: unknown, index: unknown): unknown {
  if (isNil(v)) throw new Error('index of nil pointer');
  if (typeof v === 'string' || v instanceof Bytes) {
    position(index, lengthOf(v));
    throw new TemplateLimit('the index of a byte in a text');
  }
  if (Array.isArray(v)) {
    const at = position(index, v.length);
    if (at < v.length) return v[at] as unknown;
    throw new Error('reflect: slice index out of range');
  }
  if (!isDict(v)) throw new Error(`can't index item of type ${typeName(v).replace(/^\*/, '')}`);
  if (typeof index === 'string') return valueAt(v, index) ?? goTypeOf(v)?.zero ?? null;
  if (isNil(index)) throw new Error('value is nil; should be of type string');
  throw new Error(`value has type ${typeName(index)}; should be string`);
}

function position(index: unknown, most: number): number {
  if (isNil(index)) throw new Error('cannot index slice/array with nil');
  const at = integerOf(index);
  if (at === undefined) throw new Error(`cannot index slice/array with type ${typeName(index)}`);
  if (at < 0 || at > most) throw new Error(`index out of range: ${at}`);
  return Number(at);
}

function sliced(v: unknown, ...indexes: unknown[]): unknown {
  if (isNil(v)) throw new Error('slice of untyped nil');
  if (typeof v !== 'string' && !Array.isArray(v)) {
    throw new Error(`can't slice item of type ${typeName(v)}`);
  }
  if (indexes.length > 2) throw new Error(`too many slice indexes: ${indexes.length}`);
  const items = typeof v === 'string' ? toBytes(v) : v;
  const [from = 0, to = items.length] = indexes.map((i) => position(i, items.length));
  if (from > to) throw new Error(`invalid slice index: ${from} > ${to}`);
  const part = items.slice(from, to);
  return Array.isArray(part) ? part : fromBytes(part);
}

/** Returns whether a value exists at a path. */
function exists(v: unknown, ...indexes: unknown[]): boolean {
  try {
    return !isNil(indexes.reduce(indexed, v));
  } catch {
    return false;
  }
}
