import { CelError } from './CelError.ts';
import type { CelType } from './CelType.ts';

/** An unsigned 64-bit integer. */
export class CelUint {
  readonly value: bigint;

  constructor(value: bigint) {
    this.value = value;
  }
}

/** A timestamp (since 1970) or a duration, in nanoseconds. */
export class CelTimestamp {
  readonly ns: bigint;

  constructor(ns: bigint) {
    this.ns = ns;
  }
}

export class CelDuration {
  readonly ns: bigint;

  constructor(ns: bigint) {
    this.ns = ns;
  }
}

/** A value that may not be there. */
export class CelOptional {
  readonly value: CelValue | undefined;

  constructor(value: CelValue | undefined) {
    this.value = value;
  }
}

/** A type as a value: the result of `type(x)`. */
export class CelTypeValue {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A value of a library: an address, a quantity. Equal ones have equal texts. */
export class CelOpaque<T = unknown> {
  readonly type: string;
  readonly text: string;
  readonly value: T;

  constructor(type: string, text: string, value: T) {
    this.type = type;
    this.text = text;
    this.value = value;
  }
}

/**
 * Unordered lists, each with the key fields of its elements; sets have no keys.
 * Models: apiserver pkg/cel/common unstructuredSetList, unstructuredMapList
 */
export const UNORDERED = new WeakMap<object, readonly string[]>();

export type CelKey = string | bigint | boolean;
export type CelMap = ReadonlyMap<CelKey, CelValue>;

/** A runtime value: `int` is a bigint, `double` a number. */
export type CelValue =
  | null
  | boolean
  | bigint
  | number
  | string
  | CelUint
  | Uint8Array
  | CelTimestamp
  | CelDuration
  | CelOptional
  | CelTypeValue
  | CelOpaque
  | readonly CelValue[]
  | CelMap;

const BY_TYPEOF: Readonly<Record<string, string>> = {
  boolean: 'bool',
  bigint: 'int',
  number: 'double',
  string: 'string',
};

/** Returns the name of a value's type, in `readType`'s spelling. */
export function typeNameOf(v: CelValue): string {
  if (typeof v !== 'object') return BY_TYPEOF[typeof v]!;
  if (v === null) return 'null';
  if (Array.isArray(v)) return 'list';
  if (v instanceof Map) return 'map';
  if (v instanceof CelUint) return 'uint';
  if (v instanceof Uint8Array) return 'bytes';
  if (v instanceof CelTimestamp) return 'timestamp';
  if (v instanceof CelDuration) return 'duration';
  if (v instanceof CelOptional) return 'optional_type';
  return v instanceof CelOpaque ? v.type : 'type';
}

/** Runtime type names that differ from `readType`'s. */
const RUNTIME: Readonly<Record<string, string>> = {
  null: 'null_type',
  timestamp: 'google.protobuf.Timestamp',
  duration: 'google.protobuf.Duration',
};

/** Returns a type's name as used in expressions and evaluation errors. */
export function runtimeName(name: string): string {
  return RUNTIME[name] ?? name;
}

/** Whether a value matches a parameter type. Elements of lists and maps are not checked. */
export function fits(v: CelValue, t: CelType): boolean {
  return t.kind === 'dyn' || t.kind === 'param' || typeNameOf(v) === t.name;
}

/** Returns a number of any of the three types; undefined for anything else. */
export function numberOf(v: CelValue): bigint | number | undefined {
  if (typeof v === 'bigint' || typeof v === 'number') return v;
  return v instanceof CelUint ? v.value : undefined;
}

/** Returns a value's map key; equal whole numbers of all types share one key. */
export function celMapKey(v: CelValue): CelKey | undefined {
  if (typeof v === 'string' || typeof v === 'boolean' || typeof v === 'bigint') return v;
  if (v instanceof CelUint) return v.value;
  return typeof v === 'number' && Number.isInteger(v) ? BigInt(v) : undefined;
}

function sameBytes(x: Uint8Array, y: Uint8Array): boolean {
  return x.length === y.length && x.every((b, i) => b === y[i]);
}

function sameMap(x: CelMap, y: CelMap): boolean {
  if (x.size !== y.size) return false;
  for (const [k, v] of x) {
    const other = y.get(k);
    if (other === undefined || !equals(v, other)) return false;
  }
  return true;
}

/**
 * Equality: numbers are compared across their types, other values of different types are unequal.
 */
export function equals(x: CelValue, y: CelValue): boolean {
  const a = numberOf(x);
  const b = numberOf(y);
  // A bigint and a number are equal to `==` when their values are.
  // oxlint-disable-next-line eqeqeq
  if (a !== undefined || b !== undefined) return a !== undefined && b !== undefined && a == b;
  if (typeof x !== 'object' || typeof y !== 'object' || x === null || y === null) return x === y;
  if (typeNameOf(x) !== typeNameOf(y)) return false;
  if (Array.isArray(x)) {
    const [l, r] = [x as readonly CelValue[], y as readonly CelValue[]];
    if (l.length !== r.length) return false;
    if (UNORDERED.has(l)) return r.every((v) => l.some((w) => equals(v, w)));
    return l.every((v, i) => equals(v, r[i]!));
  }
  if (x instanceof Map) return sameMap(x as CelMap, y as CelMap);
  if (x instanceof Uint8Array) return sameBytes(x, y as Uint8Array);
  if (x instanceof CelTimestamp || x instanceof CelDuration) return x.ns === (y as CelDuration).ns;
  if (x instanceof CelTypeValue) return x.name === (y as CelTypeValue).name;
  if (x instanceof CelOpaque) return x.text === (y as CelOpaque).text;
  const [l, r] = [(x as CelOptional).value, (y as CelOptional).value];
  return l === undefined || r === undefined ? l === r : equals(l, r);
}

function sign(less: boolean, more: boolean): number {
  return less ? -1 : more ? 1 : 0;
}

function compareBytes(x: Uint8Array, y: Uint8Array): number {
  const i = x.findIndex((b, n) => b !== y[n]);
  if (i < 0) return x.length - y.length;
  return i < y.length ? x[i]! - y[i]! : 1;
}

/** Compares by code points, as UTF-8 sorts; JavaScript itself sorts by UTF-16 units. */
function compareText(x: string, y: string): number {
  let i = 0;
  while (i < x.length && x[i] === y[i]) i++;
  const [a = -1, b = -1] = [x.codePointAt(i), y.codePointAt(i)];
  return Math.sign(a - b);
}

/** Returns -1, 0 or 1. Throws for values that have no order. */
export function compare(x: CelValue, y: CelValue): number {
  const a = numberOf(x);
  const b = numberOf(y);
  if (a !== undefined && b !== undefined) {
    if (Number.isNaN(a) || Number.isNaN(b)) throw new CelError('NaN values cannot be ordered');
    return sign(a < b, a > b);
  }
  if (typeof x === 'string' && typeof y === 'string') return compareText(x, y);
  if (typeof x === 'boolean' && typeof y === 'boolean') return Number(x) - Number(y);
  if (x instanceof CelTimestamp && y instanceof CelTimestamp) return sign(x.ns < y.ns, x.ns > y.ns);
  if (x instanceof CelDuration && y instanceof CelDuration) return sign(x.ns < y.ns, x.ns > y.ns);
  if (x instanceof Uint8Array && y instanceof Uint8Array) return Math.sign(compareBytes(x, y));
  throw new CelError('no such overload');
}
