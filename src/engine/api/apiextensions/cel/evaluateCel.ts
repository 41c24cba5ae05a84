import { CelError } from './CelError.ts';
import type { CelKey, CelMap, CelValue } from './CelValue.ts';
import { CelOptional, fits, celMapKey, numberOf, runtimeName, typeNameOf } from './CelValue.ts';
import type { Call, Cel, Fold, Item } from './celTree.ts';
import { TYPE_VALUES } from './functions/conversions.ts';
import { FUNCTIONS } from './functions/functions.ts';
import { overloadsOf } from './overloads.ts';

/** Values of the variables that an expression names. */
export type CelNames = ReadonlyMap<string, CelValue>;

type Result = CelValue | CelError;

interface Scope {
  readonly names: ReadonlyMap<string, Result>;
  readonly up: Scope | undefined;
}

/** Steps that one evaluation may take. Models: apiserver pkg/apis/cel PerCallLimit */
const STEPS_MAX = 1_000_000;

class Exceeded extends Error {}

/** cel-go's string functions, which have their own error for arguments of other types. */
const PLAIN = new Set(['contains', 'endsWith', 'find', 'findAll', 'matches', 'startsWith']);

/** Types that support each operator; for other types the error names the operator. */
const HAS: Readonly<Record<string, string>> = {
  '_+_': 'int uint double string bytes list duration timestamp',
  '_-_': 'int uint double string duration timestamp',
  '_*_': 'int uint double string',
  '_/_': 'int uint double string',
  '_%_': 'int uint string',
  '-_': 'bool int double string',
};
const ORDERED = 'bool int uint double string bytes duration timestamp';

function noOverload(name = '', args: readonly CelValue[] = []): CelError {
  const text = 'no such overload';
  if (name === 'size') return new CelError(`${text}: size`);
  if (name === '' || PLAIN.has(name)) return new CelError(text);
  const types = args.map((a) => runtimeName(typeNameOf(a)));
  if (/^[A-Za-z]/.test(name)) return new CelError(`${text}: ${name}(${types.join(', ')})`);
  const known = (HAS[name] ?? ORDERED).split(' ').includes(typeNameOf(args[0]!));
  return new CelError(known ? text : `${text}: ${name}`);
}

function noKey(key: CelKey | number): CelError {
  return new CelError(`no such key: ${key}`);
}

/** One evaluation. Errors are values: `true || error` is true. Models: cel-go interpreter */
class Evaluation {
  /** Lists and maps that a loop is still building; they are not shared yet. */
  readonly #growing = new WeakSet<object>();
  #steps = 0;

  run(e: Cel, scope: Scope): Result {
    if (++this.#steps > STEPS_MAX) throw new Exceeded();
    switch (e.op) {
      case 'value':
        return e.value;
      case 'name':
        return this.#named(e.name, scope);
      case 'select':
        return e.test ? this.#has(e, scope) : this.#select(this.run(e.of, scope), e.name);
      case 'list':
        return this.#list(e.items, scope);
      case 'map':
        return this.#map(e, scope);
      case 'call':
        return this.#call(e, scope);
      case 'fold':
        return this.#fold(e, scope);
    }
  }

  #named(name: string, scope: Scope): Result {
    for (let s: Scope | undefined = scope; s; s = s.up) {
      const v = s.names.get(name);
      if (v !== undefined) return v;
    }
    return TYPE_VALUES.get(name) ?? new CelError(`no such attribute(s): ${name}`);
  }

  #select(of: Result, name: string): Result {
    if (of instanceof CelError) return of;
    if (of instanceof CelOptional) {
      if (of.value === undefined) return of;
      return this.#optional(of.value, name);
    }
    if (!(of instanceof Map)) return this.#index(of, name);
    return caught(() => (of as CelMap).get(name) ?? (of.has(name) ? null : noKey(name)));
  }

  #has(e: Extract<Cel, { op: 'select' }>, scope: Scope): Result {
    const of = this.run(e.of, scope);
    if (of instanceof CelError) return of;
    const target = of instanceof CelOptional ? of.value : of;
    return target instanceof Map && target.has(e.name);
  }

  #list(items: readonly Item[], scope: Scope): Result {
    const out: CelValue[] = [];
    for (const i of items) {
      const v = this.run(i.value, scope);
      if (v instanceof CelError) return v;
      if (!i.optional) out.push(v);
      else if (!(v instanceof CelOptional)) return noOverload();
      else if (v.value !== undefined) out.push(v.value);
    }
    return out;
  }

  #map(e: Extract<Cel, { op: 'map' }>, scope: Scope): Result {
    const out = new Map<CelKey, CelValue>();
    for (const x of e.entries) {
      const key = this.run(x.key, scope);
      if (key instanceof CelError) return key;
      const v = this.run(x.value, scope);
      if (v instanceof CelError) return v;
      const name = celMapKey(key);
      if (name === undefined) return new CelError('unsupported key type');
      if (!x.optional) out.set(name, v);
      else if (!(v instanceof CelOptional)) return noOverload();
      else if (v.value !== undefined) out.set(name, v.value);
    }
    return out;
  }

  #call(e: Call, scope: Scope): Result {
    if (e.name === '_&&_') return this.#logical(e.args, false, scope);
    if (e.name === '_||_') return this.#logical(e.args, true, scope);
    if (e.name === '_?:_' || e.name === '_?_:_') return this.#conditional(e.args, scope);
    if (e.name === '@not_strictly_false') return this.run(e.args[0]!, scope) !== false;
    if (e.of && (e.name === 'or' || e.name === 'orValue')) return this.#or(e, scope);
    const args: CelValue[] = [];
    for (const a of e.of ? [e.of, ...e.args] : e.args) {
      const v = this.run(a, scope);
      if (v instanceof CelError) return v;
      args.push(v);
    }
    if (e.name === '_?._') return this.#optional(args[0]!, args[1]!);
    if (e.name === '_[?_]') return this.#optional(args[0]!, args[1]!);
    if (e.name === '_[_]') return this.#index(args[0]!, args[1]!);
    return this.#grown(e.name, args) ?? this.#apply(e, args);
  }

  /** Returns the first short-circuiting term, otherwise the first error. */
  #logical(terms: readonly Cel[], decides: boolean, scope: Scope): Result {
    let error: CelError | undefined;
    for (const t of terms) {
      const v = this.run(t, scope);
      if (v === decides) return decides;
      if (typeof v !== 'boolean') error ??= v instanceof CelError ? v : noOverload();
    }
    return error ?? !decides;
  }

  #conditional([test, yes, no]: readonly Cel[], scope: Scope): Result {
    const v = this.run(test!, scope);
    if (v instanceof CelError) return v;
    return typeof v === 'boolean' ? this.run(v ? yes! : no!, scope) : noOverload();
  }

  /** Evaluates the alternative only when the first value is absent. */
  #or(e: Call, scope: Scope): Result {
    const v = this.run(e.of!, scope);
    if (!(v instanceof CelOptional)) return v;
    if (v.value === undefined) return this.run(e.args[0]!, scope);
    return e.name === 'or' ? v : v.value;
  }

  #index(of: CelValue, key: CelValue): Result {
    if (of instanceof CelOptional)
      return of.value === undefined ? of : this.#optional(of.value, key);
    if (of instanceof Map) {
      const name = celMapKey(key);
      const v = name === undefined ? undefined : (of as CelMap).get(name);
      return v ?? (v === null ? null : noKey(name ?? (key as number)));
    }
    if (!Array.isArray(of)) return noKey(celMapKey(key) ?? (key as number));
    const n = numberOf(key);
    if (n === undefined) {
      return new CelError(`unsupported index type '${typeof key}' in list`);
    }
    const i = Number(n);
    if (!Number.isInteger(i)) return new CelError(`unsupported index value ${i} in list`);
    if (i < 0 || i >= of.length) return new CelError(`index out of bounds: ${n}`);
    return of[i] as CelValue;
  }

  /** Returns the value at a key as an optional. */
  #optional(of: CelValue, key: CelValue): Result {
    const target = of instanceof CelOptional ? of.value : of;
    if (target === undefined) return of;
    const found = this.#index(target, key);
    return new CelOptional(found instanceof CelError ? undefined : found);
  }

  #apply(e: Call, args: readonly CelValue[]): Result {
    const member = e.of !== undefined;
    const right = overloadsOf(e.name)?.some(
      (o) =>
        o.member === member &&
        o.args.length === args.length &&
        o.args.every((t, i) => fits(args[i]!, t)),
    );
    if (!right) return noOverload(e.name, args);
    return caught(() => FUNCTIONS[e.name]!(...(args as never[])));
  }

  /** Adds to a list or map that a loop is making, in place. */
  #grown(name: string, [to, ...rest]: readonly CelValue[]): Result | undefined {
    if (typeof to !== 'object' || to === null || !this.#growing.has(to)) return undefined;
    if (name === '_+_' && Array.isArray(rest[0])) {
      (to as CelValue[]).push(...(rest[0] as readonly CelValue[]));
      return to;
    }
    if (name !== 'cel.@mapInsert') return undefined;
    const map = to as Map<CelKey, CelValue>;
    const added =
      rest.length === 2 ? [[celMapKey(rest[0]!), rest[1]!] as const] : (rest[0] as CelMap);
    for (const [k, v] of added) {
      if (k === undefined) return new CelError('unsupported key type');
      if (map.has(k)) return new CelError(`insert failed: key ${String(k)} already exists`);
      map.set(k, v);
    }
    return to;
  }

  #fold(e: Fold, scope: Scope): Result {
    const range = this.run(e.range, scope);
    if (range instanceof CelError) return range;
    const items = itemsOf(range, e.names.length === 2);
    if (items instanceof CelError) return items;
    const init = this.run(e.init, scope);
    const grows = e.init.op === 'list' || e.init.op === 'map';
    if (grows && !(init instanceof CelError)) this.#growing.add(init as object);
    let accu: Scope = { names: new Map([[e.accu, init]]), up: scope };
    for (const item of items) {
      const names = new Map(e.names.map((n, i) => [n, item[i]!]));
      const inner = { names, up: accu };
      const condition = this.run(e.condition, inner);
      if (condition === false) break;
      accu = { names: new Map([[e.accu, this.run(e.step, inner)]]), up: scope };
    }
    const result = this.run(e.result, accu);
    if (typeof result === 'object' && result !== null) this.#growing.delete(result);
    return result;
  }
}

/** Runs `work`; returns a thrown `CelError` as a value. */
function caught(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof CelError) return error;
    throw error;
  }
}

/** Returns a loop's items: elements or keys, with index or value for two variables. */
function itemsOf(range: CelValue, two: boolean): readonly (readonly CelValue[])[] | CelError {
  if (range instanceof Map) return [...(range as CelMap)].map(([k, v]) => (two ? [k, v] : [k]));
  if (Array.isArray(range)) {
    return (range as readonly CelValue[]).map((v, i) => (two ? [BigInt(i), v] : [v]));
  }
  const type = range === null ? 'Null' : typeof range === 'bigint' ? 'Int' : typeof range;
  const go = `${type[0]!.toUpperCase()}${type.slice(1)}`;
  return new CelError(`got 'types.${go}', expected iterable type`);
}

/** Evaluates a checked expression. Throws a `CelError` where CEL fails. */
export function evaluateCel(e: Cel, names: CelNames): CelValue {
  let result: Result;
  try {
    result = new Evaluation().run(e, { names, up: undefined });
  } catch (error) {
    if (!(error instanceof Exceeded)) throw error;
    result = new CelError('operation cancelled: actual cost limit exceeded');
  }
  if (result instanceof CelError) throw result;
  return result;
}
