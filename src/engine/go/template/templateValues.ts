// The values of templates, with Go's types. A `number` is a float64 and a `bigint` an int64.
// `null` is a nil inside a map or a list, `undefined` is no value at all. Arrays and objects are
// `[]interface {}` and `map[string]interface {}`, unless `typed` has given them another type.

import { DEPTH_MAX } from '../depth.ts';

/** Go's `int`: the type of literals, lengths and indexes. */
export class Int {
  readonly value: bigint;

  constructor(value: number | bigint) {
    this.value = BigInt(value);
  }
}

/** Go's `[]byte`, held as text. */
export class Bytes {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** What Go does and this implementation does not. It passes through function calls unchanged. */
export class TemplateLimit extends Error {
  constructor(what: string) {
    super(`not modelled: ${what}`);
  }
}

/** A map or the fields of a struct. */
export type Dict = Record<string, unknown>;

/** A function or method of templates. It throws the reason of its failure. */
export interface TemplateFunction {
  readonly parameters: readonly string[];
  /** The type of any further arguments. */
  readonly rest: string | undefined;
  readonly call: (...args: never[]) => unknown;
}

/** Functions by name. */
export type Functions = Readonly<Record<string, TemplateFunction>>;

/**
 * Declares a function by the types of its parameters: `string int ...any`. An `int` arrives as a
 * number. `map` and `list` hold `interface {}`. `tree` is `any` for a function that visits all of the value.
 */
export function takes(signature: string, call: TemplateFunction['call']): TemplateFunction {
  const [fixed = '', rest] = signature.split('...');
  return { parameters: fixed.split(' ').filter(Boolean), rest, call };
}

/** The type of an array or an object. */
export interface GoType {
  readonly name: string;
  readonly kind?: 'struct' | 'ptr';
  /** The value of a missing key, where the elements are not of the type `interface {}`. */
  readonly zero?: unknown;
  readonly isNil?: boolean;
  readonly methods?: Functions;
  /** Methods that Go's type has and that are not modelled. */
  readonly lacks?: string;
  /** The result of its method `String`. */
  readonly text?: string;
  /** The same for a method that only an action finds, because it needs a pointer. */
  readonly printed?: string;
  /** What stands for it in JSON. */
  readonly json?: unknown;
  /** The same map as a `map[string]interface {}`. */
  readonly base?: Dict;
}

const TYPES = new WeakMap<object, GoType>();

/** Gives an array or an object a type, and returns it. */
export function typed<T extends object>(value: T, type: GoType): T {
  TYPES.set(value, type);
  return value;
}

/** Returns the type that `typed` has given to a value. */
export function goTypeOf(v: unknown): GoType | undefined {
  return typeof v === 'object' && v !== null ? TYPES.get(v) : undefined;
}

/** Whether it is nil or no value. */
export function isNil(v: unknown): v is null | undefined {
  return v === null || v === undefined;
}

/** Models: reflect.Kind */
export function reflectKind(v: unknown): string {
  if (isNil(v)) return 'invalid';
  if (typeof v === 'string') return 'string';
  if (typeof v === 'boolean') return 'bool';
  if (typeof v === 'number') return 'float64';
  if (typeof v === 'bigint') return 'int64';
  if (v instanceof Int) return 'int';
  return Array.isArray(v) || v instanceof Bytes ? 'slice' : (goTypeOf(v)?.kind ?? 'map');
}

/** Whether it is a map of any type. */
export function isDict(v: unknown): v is Dict {
  return reflectKind(v) === 'map';
}

/** Go's `%T`. */
export function typeName(v: unknown): string {
  if (isNil(v)) return '<nil>';
  if (v instanceof Bytes) return '[]uint8';
  const kind = reflectKind(v);
  const plain = kind === 'map' ? 'map[string]interface {}' : '[]interface {}';
  return goTypeOf(v)?.name ?? (kind === 'map' || kind === 'slice' ? plain : kind);
}

/** Returns the value of an int or an int64, otherwise undefined. */
export function integerOf(v: unknown): bigint | undefined {
  return typeof v === 'bigint' ? v : v instanceof Int ? v.value : undefined;
}

/** Models: text/template IsTrue */
export function isTruth(v: unknown): boolean {
  if (v instanceof Bytes) return v.text !== '';
  if (Array.isArray(v)) return v.length > 0;
  if (isDict(v)) return Object.keys(v).length > 0;
  return Boolean(integerOf(v) ?? v) || Number.isNaN(v);
}

/** Keys in the order in which a template goes through them. */
export function sortedKeys(m: Readonly<Dict>): readonly string[] {
  return Object.keys(m).sort();
}

/** Returns the value of a key; undefined when the map has none. */
export function valueAt(m: Readonly<Dict>, key: string): unknown {
  return Object.hasOwn(m, key) ? (m[key] ?? null) : undefined;
}

/** Sets a key, also one such as `__proto__`. */
export function setKey(m: Dict, key: string, v: unknown): void {
  const property = { value: v ?? null, enumerable: true, writable: true, configurable: true };
  Object.defineProperty(m, key, property);
}

/** Returns a map with the same keys and other values. */
export function mapValues(m: object, change: (v: unknown) => unknown): Dict {
  return Object.fromEntries(Object.entries(m).map(([key, v]) => [key, change(v)]));
}

/** Throws when a walk through a value is too deep to go on. */
export function checkDepth(depth: number): void {
  if (depth > DEPTH_MAX)
    throw new TemplateLimit(`a value that contains itself or has more than ${DEPTH_MAX} levels`);
}

/** Throws when a template prints, or a function returns, too many characters. */
export function checkTextLength(length: number): void {
  if (length > 8 * 1024 * 1024) throw new TemplateLimit('more than 8 MiB of text in one piece');
}

/** Returns decoded JSON as kubectl holds it: whole numbers are int64. */
export function withIntegers(v: unknown): unknown {
  if (Array.isArray(v)) return v.map(withIntegers);
  if (isDict(v)) return mapValues(v, withIntegers);
  return Number.isInteger(v) && Math.abs(v as number) < 2 ** 63 ? BigInt(v as number) : v;
}
