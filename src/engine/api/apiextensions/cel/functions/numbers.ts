import { CelError } from '../CelError.ts';
import type { CelMap, CelValue } from '../CelValue.ts';
import { CelDuration, CelTimestamp, CelUint, equals, UNORDERED } from '../CelValue.ts';
import { celTimestamp } from './times.ts';

const MAX = 2n ** 63n;

function int(n: bigint, what = 'integer'): bigint {
  if (n >= MAX || n < -MAX) throw new CelError(`${what} overflow`);
  return n;
}

/** Returns an `int`; throws on 64-bit overflow. */
export function celInt(n: bigint): bigint {
  return int(n);
}

/** Returns a `uint`; throws on 64-bit overflow. */
export function celUint(n: bigint): CelUint {
  if (n < 0n || n >= 2n * MAX) throw new CelError('unsigned integer overflow');
  return new CelUint(n);
}

export function celDuration(ns: bigint): CelDuration {
  return new CelDuration(int(ns, 'duration'));
}

interface Arithmetic {
  readonly int: (x: bigint, y: bigint) => bigint;
  readonly double: (x: number, y: number) => number;
}

function divisor(y: bigint, what: string): bigint {
  if (y === 0n) throw new CelError(`${what} by zero`);
  return y;
}

const PLUS: Arithmetic = { int: (x, y) => x + y, double: (x, y) => x + y };
const MINUS: Arithmetic = { int: (x, y) => x - y, double: (x, y) => x - y };
const TIMES: Arithmetic = { int: (x, y) => x * y, double: (x, y) => x * y };
const BY: Arithmetic = { int: (x, y) => x / divisor(y, 'division'), double: (x, y) => x / y };
const REST: Arithmetic = { int: (x, y) => x % divisor(y, 'modulus'), double: (x, y) => x % y };

/** The overloads guarantee that both operands have the same type. */
function calculated(a: Arithmetic, x: CelValue, y: CelValue): CelValue {
  if (typeof x === 'number') return a.double(x, y as number);
  if (x instanceof CelUint) return celUint(a.int(x.value, (y as CelUint).value));
  return int(a.int(x as bigint, y as bigint));
}

function joinedBytes(x: Uint8Array, y: Uint8Array): Uint8Array {
  const out = new Uint8Array(x.length + y.length);
  out.set(x);
  out.set(y, x.length);
  return out;
}

type List = readonly CelValue[];

/** Whether two values are the same element of a set or keyed list. */
function isSame(x: CelValue, y: CelValue, keys: readonly string[]): boolean {
  if (keys.length === 0) return equals(x, y);
  const [a, b] = [x as CelMap, y as CelMap];
  return keys.every((k) => equals(a.get(k) ?? null, b.get(k) ?? null));
}

/** Concatenates lists. In an unordered list, an element replaces the one with the same key. */
function joined(x: List, y: List): List {
  const keys = UNORDERED.get(x);
  if (!keys) return [...x, ...y];
  const out = [...x];
  for (const v of y) {
    const i = out.findIndex((w) => isSame(v, w, keys));
    if (i < 0) out.push(v);
    else out[i] = v;
  }
  UNORDERED.set(out, keys);
  return out;
}

/** Returns the sum, also of texts, lists and times. */
export function add(x: CelValue, y: CelValue): CelValue {
  if (typeof x === 'string') return x + (y as string);
  if (Array.isArray(x)) return joined(x as List, y as List);
  if (x instanceof Uint8Array) return joinedBytes(x, y as Uint8Array);
  if (x instanceof CelTimestamp) return celTimestamp(x.ns + (y as CelDuration).ns);
  if (x instanceof CelDuration) {
    return y instanceof CelTimestamp
      ? celTimestamp(x.ns + y.ns)
      : celDuration(x.ns + (y as CelDuration).ns);
  }
  return calculated(PLUS, x, y);
}

function subtract(x: CelValue, y: CelValue): CelValue {
  if (x instanceof CelDuration) return celDuration(x.ns - (y as CelDuration).ns);
  if (!(x instanceof CelTimestamp)) return calculated(MINUS, x, y);
  const { ns } = y as CelTimestamp;
  return y instanceof CelTimestamp ? celDuration(x.ns - ns) : celTimestamp(x.ns - ns);
}

export const NUMBERS = {
  '_+_': add,
  '_-_': subtract,
  '_*_': (x: CelValue, y: CelValue) => calculated(TIMES, x, y),
  '_/_': (x: CelValue, y: CelValue) => calculated(BY, x, y),
  '_%_': (x: CelValue, y: CelValue) => calculated(REST, x, y),
  '-_': (x: CelValue) => (typeof x === 'number' ? -x : int(-(x as bigint))),
};
