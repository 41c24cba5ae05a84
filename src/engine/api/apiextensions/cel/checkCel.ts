import type { CelMistake } from './CelError.ts';
import type { CelType } from './CelType.ts';
import {
  BOOL,
  DYN,
  ERROR,
  INT,
  listType,
  mapType,
  optionalOf,
  param,
  readType,
  typeText,
} from './CelType.ts';
import { typeNameOf } from './CelValue.ts';
import type { Call, Cel, Entry, Fold, Item } from './celTree.ts';
import type { Overload } from './overloads.ts';
import { overloadsOf } from './overloads.ts';
import { substitute, Unifier, wider } from './unify.ts';

/** Types of the variables that an expression may name. */
export type Variables = ReadonlyMap<string, CelType>;

/** Names of types, which are values too. */
const TYPES = new Map(
  [
    ['bool', 'bool'],
    ['bytes', 'bytes'],
    ['double', 'double'],
    ['google.protobuf.Duration', 'duration'],
    ['google.protobuf.Timestamp', 'timestamp'],
    ['int', 'int'],
    ['list', 'list(A)'],
    ['map', 'map(A, B)'],
    ['null_type', 'null'],
    ['string', 'string'],
    ['type', 'type'],
    ['uint', 'uint'],
  ].map(([name, type]) => [name!, readType(`type(${type})`)]),
);

interface Scope {
  readonly names: Variables;
  readonly up: Scope | undefined;
}

/** Decides the type of every part of an expression. Models: cel-go checker/checker.go */
class Checker {
  readonly mistakes: CelMistake[] = [];
  readonly #types = new Map<Cel, CelType>();
  readonly #unifier = new Unifier();
  #scope: Scope;
  #fresh = 0;

  constructor(variables: Variables) {
    this.#scope = { names: variables, up: undefined };
  }

  /** Returns the type of a checked part, free of parameters. */
  typeOf(e: Cel): CelType {
    return substitute(this.#unifier.bound, this.check(e), true);
  }

  #wrong(at: number, message: string): CelType {
    this.mistakes.push({ at, message });
    return ERROR;
  }

  #undeclared(at: number, name: string): CelType {
    return this.#wrong(at, `undeclared reference to '${name}' (in container '')`);
  }

  #expected(at: number, wanted: CelType, got: CelType): CelType {
    return this.#wrong(at, `expected type '${typeText(wanted)}' but found '${typeText(got)}'`);
  }

  #agree(x: CelType, y: CelType): boolean {
    return this.#unifier.agree([x], [y]);
  }

  #now(t: CelType): CelType {
    return substitute(this.#unifier.bound, t);
  }

  #newParam(): CelType {
    return param(`_var${this.#fresh++}`);
  }

  check(e: Cel): CelType {
    const known = this.#types.get(e);
    if (known) return known;
    const t = this.#typeOf(e);
    this.#types.set(e, t);
    return t;
  }

  #typeOf(e: Cel): CelType {
    switch (e.op) {
      case 'value':
        return readType(typeNameOf(e.value));
      case 'name':
        return this.#nameType(e.name) ?? this.#undeclared(e.at, e.name);
      case 'select': {
        const t = this.#field(this.check(e.of), e.name, e.at);
        return e.test ? BOOL : this.#now(t);
      }
      case 'call':
        return this.#call(e);
      case 'list':
        return listType(this.#joined(e.items, (i) => i.value));
      case 'map':
        if (e.message === undefined) return this.#map(e.entries);
        for (const { value } of e.entries) this.check(value);
        return this.#nameType(`${e.message}{}`) ?? this.#undeclared(e.at, e.message);
      case 'fold':
        return this.#fold(e);
    }
  }

  #nameType(name: string): CelType | undefined {
    for (let s: Scope | undefined = this.#scope; s; s = s.up) {
      const t = s.names.get(name);
      if (t) return t;
    }
    return TYPES.get(name);
  }

  #field(of: CelType, name: string, at: number, optional = false): CelType {
    const operand = this.#now(of);
    const isOptional = operand.name === 'optional_type';
    const target = isOptional ? operand.of[0]! : operand;
    const t = this.#fieldOf(target, name, at);
    return isOptional || optional ? optionalOf(t) : t;
  }

  #fieldOf(target: CelType, name: string, at: number): CelType {
    if (target.name === 'map') return target.of[1]!;
    if (target.fields)
      return target.fields.get(name) ?? this.#wrong(at, `undefined field '${name}'`);
    if (target.kind === 'param') this.#agree(DYN, target);
    else if (target.kind !== 'dyn' && target.kind !== 'error') {
      this.#wrong(at, `type '${typeText(target)}' does not support field selection`);
    }
    return DYN;
  }

  /** The type of elements; `dyn` when they differ, which `checkLiterals` refuses elsewhere. */
  #joined<T extends Item>(items: readonly T[], pick: (i: T) => Cel): CelType {
    let all: CelType | undefined;
    for (const i of items) {
      const e = pick(i);
      const own = this.check(e);
      const now = this.#now(own);
      const inner = i.optional && e === i.value ? this.#unwrapped(e, now) : own;
      if (!all) all = inner;
      else if (this.#agree(all, inner)) all = wider(all, inner);
      else all = DYN;
    }
    return all ?? this.#newParam();
  }

  #unwrapped(e: Cel, t: CelType): CelType {
    if (t.name === 'optional_type') return t.of[0]!;
    if (t.kind !== 'dyn') this.#expected(e.at, optionalOf(t), t);
    return t;
  }

  #map(entries: readonly Entry[]): CelType {
    const key = this.#joined(entries, (x) => x.key);
    return mapType(
      key,
      this.#joined(entries, (x) => x.value),
    );
  }

  #call(e: Call): CelType {
    // Only mutating policies have this library.
    if (e.name === 'jsonpatch.escapeKey' && !this.#nameType('JSONPatch{}')) {
      this.#undeclared(e.at - e.name.length, 'jsonpatch');
      return this.#undeclared(e.at, 'escapeKey');
    }
    if (e.name === '_?._') {
      const [of, field] = e.args as readonly [Cel, Extract<Cel, { op: 'value' }>];
      return this.#now(this.#field(this.check(of), field.value as string, e.at, true));
    }
    const args = e.args.map((a) => this.check(a));
    if (e.name === '_&&_' || e.name === '_||_') return this.#logical(e, args);
    const of = e.of && this.check(e.of);
    const overloads = overloadsOf(e.name);
    if (!overloads) return this.#undeclared(e.at, e.name);
    return this.#resolved(e, overloads, of ? [of, ...args] : args);
  }

  #logical(e: Call, args: readonly CelType[]): CelType {
    let fine = true;
    args.forEach((t, i) => {
      if (this.#agree(t, BOOL)) return;
      fine = false;
      this.#expected(e.args[i]!.at, BOOL, this.#now(t));
    });
    return fine ? BOOL : ERROR;
  }

  /** The result of all overloads that fit; different ones make it `dyn`. */
  #resolved(e: Call, overloads: readonly Overload[], args: readonly CelType[]): CelType {
    let result: CelType | undefined;
    for (const o of overloads) {
      if (o.member !== (e.of !== undefined)) continue;
      const own = new Map(o.params.map((p) => [p, this.#newParam()]));
      const wanted = o.args.map((t) => substitute(own, t));
      if (!this.#unifier.agree(args, wanted)) continue;
      const t = this.#now(substitute(own, o.result));
      if (!result) result = t;
      else if (result.kind !== 'dyn' && typeText(result) !== typeText(t)) result = DYN;
    }
    return result ?? this.#noOverload(e, args);
  }

  #noOverload(e: Call, args: readonly CelType[]): CelType {
    const texts = args.map((t) => typeText(substitute(this.#unifier.bound, t, true)));
    const of = e.of ? `${texts.shift()}.` : '';
    const signature = `${of}(${texts.join(', ')})`;
    return this.#wrong(
      e.at,
      `found no matching overload for '${e.name}' applied to '${signature}'`,
    );
  }

  /** Returns the types of a loop's iteration variables. */
  #loopTypes(e: Fold): readonly CelType[] {
    const range = this.#now(this.check(e.range));
    const two = e.names.length === 2;
    if (range.name === 'list') return two ? [INT, range.of[0]!] : range.of;
    if (range.name === 'map') return range.of;
    if (range.kind === 'dyn' || range.kind === 'error' || range.kind === 'param') {
      this.#agree(DYN, range);
      return [DYN, DYN];
    }
    const what = 'cannot be range of a comprehension (must be list, map, or dynamic)';
    this.#wrong(e.range.at, `expression of type '${typeText(range)}' ${what}`);
    return [ERROR, ERROR];
  }

  #fold(e: Fold): CelType {
    this.check(e.range);
    const accu = this.check(e.init);
    const types = this.#loopTypes(e);
    const outer = this.#scope;
    const inner = { names: new Map([[e.accu, accu]]), up: outer };
    this.#scope = { names: new Map(e.names.map((n, i) => [n, types[i]!])), up: inner };
    this.#assert(e.condition, BOOL);
    this.#assert(e.step, accu);
    this.#scope = inner;
    const result = this.check(e.result);
    this.#scope = outer;
    return this.#now(result);
  }

  #assert(e: Cel, wanted: CelType): void {
    const t = this.check(e);
    if (!this.#agree(wanted, t)) this.#expected(e.at, wanted, t);
  }
}

/** The types of an expression and its parts, and its errors. */
export interface Checked {
  readonly mistakes: readonly CelMistake[];
  typeOf(part: Cel): CelType;
}

/** Checks the types of a whole expression. */
export function checkCel(e: Cel, variables: Variables): Checked {
  const checker = new Checker(variables);
  checker.check(e);
  return { mistakes: checker.mistakes, typeOf: (part) => checker.typeOf(part) };
}
