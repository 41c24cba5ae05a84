import { checkCount } from '../../../../engine/shell/limits.ts';
import type { Dict, Functions } from '../../../../engine/go/template/templateValues.ts';
import {
  Bytes,
  checkDepth,
  goTypeOf,
  isNil,
  isTruth,
  reflectKind,
  takes,
  TemplateLimit,
  typed,
  typeName,
} from '../../../../engine/go/template/templateValues.ts';
import { toInteger } from './numbers.ts';
import { listOrNil, NIL_POINTER, stringList, toText, toTexts } from './types.ts';

/** Values of different types differ: 1 is not 1.0. Models: reflect.DeepEqual */
function deepEqual(a: unknown, b: unknown, depth = 0): boolean {
  if (a === b || (isNil(a) && isNil(b))) return true;
  if (typeof a !== 'object' || typeName(a) !== typeName(b)) return false;
  checkDepth(depth);
  const [x, y] = [a as Dict, b as Dict];
  return (
    !goTypeOf(a)?.isNil === !goTypeOf(b)?.isNil &&
    Object.keys(x).length === Object.keys(y).length &&
    Object.keys(x).every((key) => Object.hasOwn(y, key) && deepEqual(x[key], y[key], depth + 1))
  );
}

/** Returns the elements of a list. `refusal` has `%` for the kind of any other value. */
function items(v: unknown, refusal: string): unknown[] {
  if (Array.isArray(v)) return v;
  if (v instanceof Bytes) throw new TemplateLimit('bytes as a list');
  throw new Error(isNil(v) ? NIL_POINTER : refusal.replace('%', reflectKind(v)));
}

const holds = (all: readonly unknown[], v: unknown): boolean => all.some((x) => deepEqual(x, v));

const finding = (name: string, f: (all: unknown[]) => unknown, parameter = 'any') =>
  takes(parameter, (v: unknown) => f(items(v, `Cannot find ${name} on type %`)));

function unique(all: readonly unknown[]): unknown[] {
  const seen = new Map<string, unknown[]>();
  return all.filter((v) => {
    const alike = seen.get(toText(v)) ?? [];
    return !holds(alike, v) && seen.set(toText(v), [...alike, v]);
  });
}

function slice(v: unknown, ...indexes: unknown[]): unknown {
  const all = items(v, 'list should be type of slice or array but %');
  if (all.length === 0) return undefined;
  const [from = 0, to = all.length] = indexes.map((i) => Number(toInteger(i)));
  // Go allows an end within the memory that it has reserved for the list.
  if (from >= 0 && from <= to && to > all.length)
    throw new TemplateLimit(`slice up to ${to} of a list with ${all.length} elements`);
  if (from < 0 || to < from) throw new Error('reflect.Value.Slice: slice index out of bounds');
  const type = goTypeOf(all);
  return type ? typed(all.slice(from, to), type) : all.slice(from, to);
}

function chunk(size: number, v: unknown): unknown[] {
  const all = items(v, 'Cannot chunk type %');
  if (size <= 0) throw new TemplateLimit('chunk with a size below 1');
  const length = Math.ceil(all.length / size);
  const parts = Array.from({ length }, (_, i) => all.slice(i * size, (i + 1) * size));
  return typed(parts, { name: '[][]interface {}', zero: [] });
}

function concat(...lists: unknown[]): unknown[] {
  const all = lists.flatMap((v) => items(v, 'Cannot concat type % as list'));
  checkCount(all.length);
  return listOrNil(all);
}

const list = takes('...any', (...all: unknown[]) => all.map((v) => v ?? null));
const append = takes('any any', (all: unknown, v: unknown) => [
  ...items(all, 'Cannot push on type %'),
  v ?? null,
]);

/** Functions for lists. Models: Masterminds/sprig list.go */
export const LIST_FUNCTIONS: Functions = {
  list,
  tuple: list,
  append,
  push: append,
  prepend: takes('any any', (all: unknown, v: unknown) => [
    v ?? null,
    ...items(all, 'Cannot prepend on type %'),
  ]),
  first: finding('first', (all) => all[0]),
  last: finding('last', (all) => all.at(-1)),
  rest: finding('rest', (all) => (all.length > 0 ? all.slice(1) : listOrNil([]))),
  initial: finding('initial', (all) => (all.length > 0 ? all.slice(0, -1) : listOrNil([]))),
  reverse: finding('reverse', (all) => all.toReversed()),
  uniq: finding('uniq', unique, 'tree'),
  compact: takes('any', (v: unknown) => items(v, 'Cannot compact on type %').filter(isTruth)),
  without: takes('tree ...tree', (all: unknown, ...left: unknown[]) =>
    items(all, 'Cannot find without on type %').filter((v) => !holds(left, v)),
  ),
  has: takes('tree tree', (v: unknown, all: unknown) =>
    holds(items(all ?? [], 'Cannot find has on type %'), v),
  ),
  slice: takes('any ...any', slice),
  chunk: takes('int any', chunk),
  concat: takes('...any', concat),
  sortAlpha: takes('tree', (v: unknown) => {
    if (typeName(v) === '[]string') return (v as string[]).sort();
    return stringList(Array.isArray(v) ? toTexts(v).sort() : [toText(v)]);
  }),
  deepEqual: takes('tree tree', (a: unknown, b: unknown) => deepEqual(a, b)),
};
