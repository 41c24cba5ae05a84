import { CelError } from '../CelError.ts';
import type { CelMap, CelValue } from '../CelValue.ts';
import { CelOptional, compare, equals, celMapKey, typeNameOf } from '../CelValue.ts';
import { add } from './numbers.ts';
import { indexOfText, lastIndexOfText } from './strings.ts';

type List = readonly CelValue[];

function size(v: CelValue): bigint {
  if (typeof v === 'string') return BigInt(Array.from(v).length);
  if (v instanceof Map) return BigInt(v.size);
  return BigInt((v as List | Uint8Array).length);
}

function isIn(v: CelValue, all: CelValue): boolean {
  if (Array.isArray(all)) return (all as List).some((x) => equals(x, v));
  const key = celMapKey(v);
  return key !== undefined && (all as CelMap).has(key);
}

/** Returns the minimum or maximum element, depending on `sign`. */
function extreme(name: string, all: List, sign: number): CelValue {
  if (all.length === 0) throw new CelError(`${name} called on empty list`);
  return all.reduce((best, x) => (compare(x, best) * sign > 0 ? x : best));
}

const SUMMED = new Set(['int', 'uint', 'double', 'duration']);

function isAlike(all: List): boolean {
  return all.every((v) => typeNameOf(v) === typeNameOf(all[0]!));
}

function sum(all: List): CelValue {
  if (all.length === 0) return 0n;
  if (!isAlike(all) || !SUMMED.has(typeNameOf(all[0]!))) throw new CelError('no such overload');
  return all.reduce(add);
}

function indexIn(all: List, v: CelValue, last: boolean): bigint {
  const is = (x: CelValue): boolean => equals(x, v);
  return BigInt(last ? all.findLastIndex(is) : all.findIndex(is));
}

function flatten(all: List, depth = 1n): List {
  if (depth < 0n) throw new CelError('level must be non-negative');
  if (depth === 0n) return all;
  return all.flatMap((v) => (Array.isArray(v) ? flatten(v as List, depth - 1n) : [v]));
}

function slice(all: List, from: bigint, to: bigint): List {
  const cannot = (why: string) => new CelError(`cannot slice(${from}, ${to}), ${why}`);
  if (from < 0n || to < 0n) throw cannot('negative indexes not supported');
  if (from > to) throw cannot('start index must be less than or equal to end index');
  if (to > BigInt(all.length)) throw cannot(`list is length ${all.length}`);
  return all.slice(Number(from), Number(to));
}

/** Sorts stably by a parallel list of keys. */
function sortedBy(all: List, keys: List): List {
  if (!isAlike(keys)) throw new CelError('list elements must have the same type');
  const order = all.map((_, i) => i).sort((x, y) => compare(keys[x]!, keys[y]!));
  return order.map((i) => all[i]!);
}

function distinct(all: List): List {
  return all.filter((v, i) => all.findIndex((x) => equals(x, v)) === i);
}

function holds(all: List, some: List): boolean {
  return some.every((v) => isIn(v, all));
}

function range(n: bigint): List {
  return Array.from({ length: Math.max(0, Number(n)) }, (_, i) => BigInt(i));
}

/** Models: cel-go ext/lists.go, ext/sets.go, apiserver pkg/cel/library lists.go */
export const LISTS = {
  '@in': isIn,
  '@sortByAssociatedKeys': sortedBy,
  distinct,
  first: (all: List) => new CelOptional(all[0]),
  flatten,
  indexOf: (all: List | string, v: CelValue, from?: bigint) =>
    typeof all === 'string' ? indexOfText(all, v as string, from) : indexIn(all, v, false),
  isSorted: (all: List) => all.every((x, i) => i === 0 || compare(all[i - 1]!, x) <= 0),
  last: (all: List) => new CelOptional(all[all.length - 1]),
  lastIndexOf: (all: List | string, v: CelValue, from?: bigint) =>
    typeof all === 'string' ? lastIndexOfText(all, v as string, from) : indexIn(all, v, true),
  'lists.range': range,
  max: (all: List) => extreme('max', all, 1),
  min: (all: List) => extreme('min', all, -1),
  reverse: (all: List) => all.toReversed(),
  'sets.contains': holds,
  'sets.equivalent': (x: List, y: List) => holds(x, y) && holds(y, x),
  'sets.intersects': (x: List, y: List) => y.some((v) => isIn(v, x)),
  size,
  slice,
  sort: (all: List) => sortedBy(all, all),
  sum,
};
