import { checkCount, checkLength } from '../../limits.ts';

/** A JSON value. Objects are maps, which keep the order of all keys. */
export type Value = null | boolean | number | string | readonly Value[] | JqObject;

/** A JSON object. */
export interface JqObject extends ReadonlyMap<string, Value> {}

/** An error that `try` can catch. */
export class JqError extends Error {
  readonly value: Value;

  constructor(value: Value) {
    super(toText(value));
    this.value = value;
  }
}

/** Returns whether a value is an array. */
export const isArray = (v: Value): v is readonly Value[] => Array.isArray(v);

/** Returns whether a value is an object. */
export const isObject = (v: Value): v is JqObject => v instanceof Map;

/** Returns whether a value is neither null nor false. */
export const isTrue = (v: Value): boolean => v !== null && v !== false;

/** Returns jq's name of a value's type. */
export function typeOf(v: Value): string {
  return v === null ? 'null' : isArray(v) ? 'array' : typeof v;
}

/** The layout of JSON text. */
export interface Layout {
  readonly indent: string;
  readonly sorted?: boolean;
}

/** Returns a value as JSON text. */
export function toJson(v: Value, layout: Layout = { indent: '' }, margin = '\n'): string {
  if (v === Infinity || v === -Infinity) return String(Math.sign(v) * Number.MAX_VALUE);
  if (!isArray(v) && !isObject(v)) return JSON.stringify(v);
  const [outer, inner, colon] =
    layout.indent === '' ? ['', '', ':'] : [margin, margin + layout.indent, ': '];
  const items = isArray(v)
    ? v.map((x) => toJson(x, layout, inner))
    : (layout.sorted ? [...v.keys()].sort() : [...v.keys()]).map(
        (k) => JSON.stringify(k) + colon + toJson(v.get(k)!, layout, inner),
      );
  const body = items.length === 0 ? '' : inner + items.join(`,${inner}`) + outer;
  checkLength(body.length);
  return isArray(v) ? `[${body}]` : `{${body}}`;
}

/** Returns a string as it is, and any other value as JSON text. */
export function toText(v: Value): string {
  return typeof v === 'string' ? v : toJson(v);
}

/** Returns a value as error messages show it: `number (1)`. */
export function described(v: Value): string {
  const text = toJson(v);
  return `${typeOf(v)} (${text.length > 29 ? `${text.slice(0, 25)}...${text.at(-1)}` : text})`;
}

/** Throws an error that begins with the description of a value. */
export function refuse(v: Value, why: string): never {
  throw new JqError(`${described(v)} ${why}`);
}

const ORDER = ['null', 'boolean', 'number', 'string', 'array', 'object'];

/** Compares two values in jq's total order. */
export function compare(a: Value, b: Value): number {
  if (a === b) return 0;
  if (isArray(a) && isArray(b)) {
    for (let i = 0; i < a.length && i < b.length; i++) {
      const order = compare(a[i]!, b[i]!);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (isObject(a) && isObject(b)) {
    const keys = [...a.keys()].sort();
    const values = (o: JqObject): Value => keys.map((k) => o.get(k)!);
    return compare(keys, [...b.keys()].sort()) || compare(values(a), values(b));
  }
  return ORDER.indexOf(typeOf(a)) - ORDER.indexOf(typeOf(b)) || (a! > b! ? 1 : -1);
}

/** Returns the keys and values of an array or object. */
export function entriesOf(v: Value): readonly (readonly [Value, Value])[] {
  if (isArray(v) || isObject(v)) return [...v.entries()];
  throw new JqError(`Cannot iterate over ${described(v)}`);
}

function sliceBounds(length: number, key: JqObject): readonly [number, number] {
  const bound = (v: Value): number => {
    if (typeof v !== 'number') throw new JqError('Array/string slice indices must be integers');
    return Math.min(length, v < 0 ? Math.max(0, length + v) : v);
  };
  const start = Math.floor(bound(key.get('start') ?? 0));
  return [start, Math.max(start, Math.ceil(bound(key.get('end') ?? length)))];
}

function cannotIndex(v: Value, key: Value): never {
  throw new JqError(`Cannot index ${typeOf(v)} with ${described(key)}`);
}

/** Returns `v[key]`. An object as the key is a slice. */
export function index(v: Value, key: Value): Value {
  if (v === null && key !== null && typeof key !== 'boolean') return null;
  if (isObject(v) && typeof key === 'string') return v.get(key) ?? null;
  if (isArray(v) && typeof key === 'number') return v.at(key) ?? null;
  if (isArray(v) && isObject(key)) return v.slice(...sliceBounds(v.length, key));
  if (typeof v !== 'string' || !isObject(key)) return cannotIndex(v, key);
  const chars = Array.from(v);
  return chars.slice(...sliceBounds(chars.length, key)).join('');
}

/** Returns a copy with another value at a path; undefined deletes the value. */
export function withPath(v: Value, path: readonly Value[], to: Value | undefined): Value {
  const [key, ...rest] = path;
  if (key === undefined) return to ?? null;
  const old = index(v, key);
  if (to === undefined && (v === null || (old === null && rest.length > 0))) return v;
  const inner = rest.length === 0 ? to : withPath(old, rest, to);
  if (typeof key === 'string') {
    const copy = new Map(v as JqObject | null);
    if (inner === undefined) copy.delete(key);
    else copy.set(key, inner);
    return copy;
  }
  const items = v ?? [];
  if (!isArray(items)) return cannotIndex(v, key);
  if (isObject(key)) {
    const [start, end] = sliceBounds(items.length, key);
    if (inner === undefined || isArray(inner)) {
      return [...items.slice(0, start), ...(inner ?? []), ...items.slice(end)];
    }
    throw new JqError('A slice of an array can only be assigned another array');
  }
  if (typeof key !== 'number') return cannotIndex(v, key);
  const at = Math.trunc(key < 0 ? key + items.length : key);
  if (inner === undefined) return items.filter((_, i) => i !== at);
  if (!(at >= 0)) throw new JqError('Out of bounds negative array index');
  checkCount(at);
  const length = Math.max(items.length, at + 1);
  return Array.from({ length }, (_, i) => (i === at ? inner : (items[i] ?? null)));
}
