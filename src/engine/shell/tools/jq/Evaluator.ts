import { checkCount, checkLength } from '../../limits.ts';
import { NotModelled } from '../../ToolError.ts';
import type { Definition, Filter, Pattern } from './Filter.ts';
import { FilterParser } from './FilterParser.ts';
import type { SimpleFunction } from './functions.ts';
import { FUNCTIONS, number, objectFromPairs, path } from './functions.ts';
import { NESTING_MAX } from './JsonReader.ts';
import { OPERATORS } from './operators.ts';
import { PRELUDE } from './prelude.ts';
import type { Value } from './values.ts';
import {
  compare,
  described,
  entriesOf,
  index,
  isArray,
  isObject,
  isTrue,
  JqError,
  refuse,
  toJson,
  typeOf,
  withPath,
} from './values.ts';

/** A value, with its place in the input of the enclosing `path(…)` while it has one. */
interface Item {
  readonly value: Value;
  readonly path?: readonly Value[];
}

type Items = Generator<Item, void>;
type Of<K> = Extract<Filter, { kind: K }>;

/** A variable, label or function, and the bindings around it. */
interface Scope {
  readonly name: string;
  readonly outer?: Scope;
  readonly value?: Value;
  readonly definition?: Definition;
  /** The scope of the function's body; this scope itself when absent. */
  readonly home?: Scope;
}

/** Where a filter runs. */
interface Frame {
  readonly scope: Scope;
  readonly depth: number;
}

/** The services that a program gets from its process. */
export interface JqHost {
  readonly variables: ReadonlyMap<string, Value>;
  readonly functions: Readonly<Record<string, SimpleFunction>>;
  nextInput(): Value | undefined;
  spend(units: number): void;
}

/** A limit of our own, so that the result does not depend on the size of the stack. */
const DEPTH_MAX = 400;
const NODE_COST = 1 / 2;
const COPY_COST = 1 / 64;
const ROOT: Scope = { name: '' };
const GENERATORS =
  'empty/0 path/1 getpath/1 delpaths/1 contains/1 limit/2 range/3 recurse/1 inputs/0'.split(' ');

let prelude: ReadonlyMap<string, Definition> | undefined;

function predefined(name: string): Definition | undefined {
  prelude ??= new Map(new FilterParser(PRELUDE).definitions().map((d) => [d.name, d]));
  return prelude.get(name);
}

function lookUp(name: string, frame: Frame): Scope | undefined {
  let scope: Scope | undefined = frame.scope;
  while (scope && scope.name !== name) scope = scope.outer;
  return scope;
}

function extended(frame: Frame, binding: Scope): Frame {
  return { depth: frame.depth + 1, scope: { ...binding, outer: frame.scope } };
}

function child(of: Item, key: Value, value = index(of.value, key)): Item {
  return of.path ? { value, path: path([...of.path, key]) } : { value };
}

function attempt(optional: boolean | undefined, make: () => readonly Item[]): readonly Item[] {
  try {
    return make();
  } catch (error) {
    if (optional && error instanceof JqError) return [];
    throw error;
  }
}

/** Runs jq programs within limits of work, depth and size. */
export class Evaluator {
  readonly #host: JqHost;
  readonly #sizes = new WeakMap<object, readonly [size: number, depth: number]>();

  constructor(host: JqHost) {
    this.#host = host;
  }

  /** Returns whether a function (`map/1`) or a variable (`$ENV`) is predefined. */
  defines(name: string): boolean {
    const { variables, functions } = this.#host;
    return (
      variables.has(name) ||
      GENERATORS.includes(name) ||
      (functions[name] ?? FUNCTIONS[name] ?? predefined(name)) !== undefined
    );
  }

  /** Yields the outputs of a program for one input. */
  *run(program: Filter, value: Value): Generator<Value, void> {
    for (const item of this.#run(program, { value }, { scope: ROOT, depth: 0 }))
      yield this.#read(item.value);
  }

  #measure(v: Value): readonly [size: number, depth: number] {
    if (!isArray(v) && !isObject(v)) return [typeof v === 'string' ? v.length + 1 : 1, 0];
    const known = this.#sizes.get(v);
    if (known) return known;
    let [size, depth] = [1, 0];
    for (const [key, item] of v.entries()) {
      const inner = this.#measure(item);
      size += inner[0] + (typeof key === 'string' ? key.length : 1);
      depth = Math.max(depth, inner[1] + 1);
    }
    this.#host.spend((isArray(v) ? v.length : v.size) * COPY_COST * 8);
    this.#sizes.set(v, [size, depth]);
    return [size, depth];
  }

  /** Checks the limits of a new value. */
  #made(value: Value): Item {
    const [size, depth] = this.#measure(value);
    checkLength(size);
    if (depth > NESTING_MAX) throw new NotModelled('a value that nests this deeply');
    return { value };
  }

  /** Accounts for one pass over a whole value. */
  #read(value: Value): Value {
    this.#host.spend(this.#measure(value)[0] * COPY_COST);
    return value;
  }

  *#run(f: Filter, input: Item, outer: Frame): Items {
    this.#host.spend(NODE_COST);
    if (outer.depth > DEPTH_MAX) throw new NotModelled('recursion this deep');
    const frame = { scope: outer.scope, depth: outer.depth + 1 };
    switch (f.kind) {
      case 'identity':
        return yield input;
      case 'literal':
        return yield { value: f.value };
      case 'variable': {
        const bound = lookUp(f.name, frame);
        return yield { value: (bound ? bound.value : this.#host.variables.get(f.name)) ?? null };
      }
      case 'index':
      case 'iterate':
        return yield* this.#children(f, input, frame);
      case 'array': {
        const items: Value[] = [];
        for (const { value } of this.#run(f.body, input, frame)) checkCount(items.push(value));
        return yield this.#made(items);
      }
      case 'binary':
        return yield* this.#binary(f, input, frame);
      case 'if':
        for (const { value } of this.#run(f.test, input, frame))
          yield* this.#run(isTrue(value) ? f.yes : f.no, input, frame);
        return;
      case 'try':
      case 'label':
        return yield* this.#catching(f, input, frame);
      case 'break':
        throw new Error('break', { cause: lookUp(f.name, frame) });
      case 'bind':
        for (const { value } of this.#run(f.source, input, frame))
          yield* this.#run(f.body, input, this.#bind(f.pattern, value, frame));
        return;
      case 'fold':
        return yield* this.#fold(f, input, frame);
      case 'define': {
        const { definition } = f;
        return yield* this.#run(
          f.body,
          input,
          extended(frame, { name: definition.name, definition }),
        );
      }
      case 'call':
        return yield* this.#call(f, input, frame);
    }
  }

  *#children(f: Of<'index' | 'iterate'>, input: Item, frame: Frame): Items {
    for (const key of f.kind === 'index' ? this.#run(f.key, input, frame) : [undefined]) {
      for (const of of this.#run(f.target, input, frame)) {
        if (key && isObject(key.value)) this.#read(of.value);
        const found = attempt(f.optional, () =>
          key ? [child(of, key.value)] : entriesOf(of.value).map(([k, v]) => child(of, k, v)),
        );
        this.#host.spend(found.length * NODE_COST);
        yield* found;
      }
    }
  }

  *#catching(f: Of<'try' | 'label'>, input: Item, frame: Frame): Items {
    const inner = f.kind === 'label' ? extended(frame, { name: f.name }) : frame;
    try {
      yield* this.#run(f.body, input, inner);
    } catch (error) {
      if (f.kind === 'label' && (error as Error).cause === inner.scope) return;
      if (f.kind === 'label' || !(error instanceof JqError)) throw error;
      this.#read(input.value);
      yield* this.#run(f.handler, { value: error.value }, frame);
    }
  }

  *#binary({ operator, left, right }: Of<'binary'>, input: Item, frame: Frame): Items {
    const run = (f: Filter, on = input): Items => this.#run(f, on, frame);
    if (operator === '|') for (const item of run(left)) yield* run(right, item);
    else if (operator === ',') for (const side of [left, right]) yield* run(side);
    else if (operator === '//') {
      const found = [...run(left)].filter((item) => isTrue(item.value));
      yield* found.length > 0 ? found : run(right);
    } else if (operator === 'and' || operator === 'or') {
      for (const a of run(left)) {
        if (isTrue(a.value) === (operator === 'or')) yield { value: operator === 'or' };
        else for (const b of run(right)) yield { value: isTrue(b.value) };
      }
    } else {
      for (const b of run(right)) {
        for (const a of run(left))
          yield this.#made(OPERATORS[operator]!(a.value, this.#read(b.value)));
      }
    }
  }

  #bind(pattern: Pattern, value: Value, outer: Frame): Frame {
    if (typeof pattern === 'string') return extended(outer, { name: pattern, value });
    return pattern.reduce((frame, [filter, inner]) => {
      const [key] = this.#run(filter, { value }, frame);
      return this.#bind(inner, index(value, key?.value ?? null), frame);
    }, outer);
  }

  *#fold(f: Of<'fold'>, input: Item, frame: Frame): Items {
    for (let state of this.#run(f.start, input, frame)) {
      for (const { value } of this.#run(f.source, input, frame)) {
        const inner = this.#bind(f.pattern, value, frame);
        const updates = this.#run(f.update, state, inner);
        state = { value: null };
        for (state of updates) if (f.extract) yield* this.#run(f.extract, state, inner);
      }
      if (!f.extract) yield state;
    }
  }

  #call(f: Of<'call'>, input: Item, frame: Frame): Items {
    const found = lookUp(f.name, frame);
    const definition = found?.definition ?? predefined(f.name);
    if (!definition) return this.#builtIn(f, input, frame);
    let scope = found?.home ?? found ?? ROOT;
    for (const [i, name] of definition.params.entries()) {
      scope = {
        name,
        outer: scope,
        home: frame.scope,
        definition: { name, params: [], body: f.args[i]! },
      };
    }
    return this.#run(definition.body, input, { scope, depth: frame.depth });
  }

  *#paths(f: Filter, value: Value, frame: Frame): Generator<readonly Value[], void> {
    for (const item of this.#run(f, { value, path: [] }, frame)) {
      if (!item.path)
        throw new JqError(`Invalid path expression with result ${toJson(item.value)}`);
      yield item.path;
    }
  }

  *#builtIn({ name, args }: Of<'call'>, input: Item, frame: Frame): Items {
    const [first, second] = args as [Filter, Filter];
    if (name === 'path/1')
      for (const value of this.#paths(first, input.value, frame)) yield { value };
    else if (name === '_modify/2') yield this.#modify(input.value, first, second, frame);
    else if (name === 'limit/2') {
      for (const count of this.#run(first, input, frame)) {
        let left = number(count.value);
        for (const item of left > 0 ? this.#run(second, input, frame) : []) {
          yield item;
          if (--left <= 0) break;
        }
      }
    } else if (name === 'recurse/1') {
      for (const open: Iterator<Item>[] = [[input].values()]; open.length > 0;) {
        const next = open.at(-1)!.next();
        if (next.done) open.pop();
        else {
          yield next.value;
          checkCount(open.push(this.#run(first, next.value, frame)));
        }
      }
    } else if (name !== 'empty/0') {
      for (const values of this.#combinations(args, input, frame))
        yield* this.#apply(name, input, values);
    }
  }

  *#combinations(args: readonly Filter[], input: Item, frame: Frame): Generator<Value[], void> {
    if (args.length === 0) return yield [];
    const deeper = { ...frame, depth: frame.depth + 1 };
    for (const { value } of this.#run(args[0]!, input, frame)) {
      for (const rest of this.#combinations(args.slice(1), input, deeper)) yield [value, ...rest];
    }
  }

  *#apply(name: string, input: Item, args: Value[]): Items {
    const host = this.#host;
    const [arg = null] = args;
    if (name.startsWith('_object/')) yield this.#made(objectFromPairs(args));
    else if (name === 'getpath/1') yield path(arg).reduce((of: Item, key) => child(of, key), input);
    else if (name === 'delpaths/1')
      yield this.#delete(
        input.value,
        entriesOf(arg).map(([, at]) => path(at)),
      );
    else if (name === 'contains/1') {
      if (typeOf(input.value) === typeOf(arg)) yield { value: this.#contains(input.value, arg) };
      else refuse(input.value, `and ${described(arg)} cannot have their containment checked`);
    } else if (name === 'inputs/0') {
      for (let value = host.nextInput(); value !== undefined; value = host.nextInput())
        yield { value };
    } else if (name === 'range/3') {
      const [start, end, step] = args.map(number) as [number, number, number];
      for (let value = start; (end - value) * step > 0; value += step) {
        host.spend(NODE_COST);
        yield { value };
      }
    } else {
      if (!/^(?:type|length|has|setpath)\//.test(name)) this.#read(input.value);
      yield this.#made((host.functions[name] ?? FUNCTIONS[name]!)(input.value, ...args));
    }
  }

  #contains(whole: Value, part: Value): boolean {
    this.#host.spend(NODE_COST);
    if (typeof whole === 'string' && typeof part === 'string') return whole.includes(part);
    if (isArray(whole) && isArray(part))
      return part.every((p) => whole.some((w) => this.#contains(w, p)));
    if (!isObject(whole) || !isObject(part)) return whole === part;
    return [...part].every(([k, v]) => whole.has(k) && this.#contains(whole.get(k)!, v));
  }

  /** Deletes from the last path to the first, so that indexes stay valid. */
  #delete(value: Value, paths: readonly (readonly Value[])[]): Item {
    const sorted = paths
      .toSorted(compare)
      .filter((at, i, all) => i === 0 || compare(all[i - 1]!, at) !== 0);
    return sorted.reduceRight((item: Item, at) => this.#made(withPath(item.value, at, undefined)), {
      value,
    });
  }

  #modify(input: Value, targets: Filter, update: Filter, frame: Frame): Item {
    let value = input;
    const emptied: (readonly Value[])[] = [];
    for (const at of this.#paths(targets, input, frame)) {
      const [next] = this.#run(update, { value: at.reduce(index, value) }, frame);
      if (next) ({ value } = this.#made(withPath(value, at, next.value)));
      else emptied.push(at);
    }
    return this.#delete(value, emptied);
  }
}
