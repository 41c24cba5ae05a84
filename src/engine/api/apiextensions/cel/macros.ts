import { CelSyntaxError } from './CelError.ts';
import type { CelValue } from './CelValue.ts';
import type { Cel, Entry, Fold, Item } from './celTree.ts';

const ACCU = '@result';

/** Builds the trees of one macro call; all nodes get the call's offset. */
class Builder {
  readonly #at: number;
  readonly accu: Cel;

  constructor(at: number) {
    this.#at = at;
    this.accu = this.name(ACCU);
  }

  value(value: CelValue): Cel {
    return { op: 'value', value, at: this.#at };
  }

  name(name: string): Cel {
    return { op: 'name', name, at: this.#at };
  }

  call(name: string, ...args: readonly Cel[]): Cel {
    return { op: 'call', name, of: undefined, args, at: this.#at };
  }

  method(of: Cel, name: string, ...args: readonly Cel[]): Cel {
    return { op: 'call', name, of, args, at: this.#at };
  }

  list(...values: readonly Cel[]): Cel {
    const items = values.map((value): Item => ({ value, optional: false }));
    return { op: 'list', items, at: this.#at };
  }

  map(...entries: readonly Entry[]): Cel {
    return { op: 'map', entries, at: this.#at };
  }

  fold(range: Cel, names: readonly string[], steps: Partial<Fold> & Pick<Fold, 'init' | 'step'>) {
    const condition = this.value(true);
    const base = { op: 'fold', range, names, accu: ACCU, condition, result: this.accu } as const;
    return { ...base, at: this.#at, ...steps } satisfies Fold as Cel;
  }

  /** Binds a name to a value for `result`, as a loop over an empty list. */
  bind(name: string, init: Cel, result: Cel): Cel {
    const condition = this.value(false);
    const steps = { accu: name, init, condition, step: this.name(name), result };
    return this.fold(this.list(), ['#unused'], steps);
  }

  /** Applies a step to the accumulator when the filter is true. */
  when(filter: Cel | undefined, step: Cel): Cel {
    return filter ? this.call('_?_:_', filter, step, this.accu) : step;
  }
}

type Macro = (b: Builder, of: Cel, args: readonly Cel[], at: number) => Cel;

function nameIn(e: Cel, why = 'argument must be a simple name'): string {
  if (e.op !== 'name') throw new CelSyntaxError(why, e.at);
  const taken = e.name === ACCU || e.name === '__result__';
  if (taken) throw new CelSyntaxError('iteration variable overwrites accumulator variable', e.at);
  return e.name;
}

/** The names that the first `n` arguments give, and the other arguments. */
function named(
  args: readonly Cel[],
  n: number,
): { names: readonly string[]; rest: readonly Cel[] } {
  const names = args.slice(0, n).map((a) => nameIn(a));
  if (n === 2 && names[0] === names[1]) {
    throw new CelSyntaxError(`duplicate variable name: ${names[0]}`, args[1]!.at);
  }
  return { names, rest: args.slice(n) };
}

const all =
  (n: number): Macro =>
  (b, of, args) => {
    const { names, rest } = named(args, n);
    return b.fold(of, names, {
      init: b.value(true),
      condition: b.call('@not_strictly_false', b.accu),
      step: b.call('_&&_', b.accu, rest[0]!),
    });
  };

const exists =
  (n: number): Macro =>
  (b, of, args) => {
    const { names, rest } = named(args, n);
    return b.fold(of, names, {
      init: b.value(false),
      condition: b.call('@not_strictly_false', b.call('!_', b.accu)),
      step: b.call('_||_', b.accu, rest[0]!),
    });
  };

const existsOne =
  (n: number): Macro =>
  (b, of, args) => {
    const { names, rest } = named(args, n);
    return b.fold(of, names, {
      init: b.value(0n),
      step: b.when(rest[0]!, b.call('_+_', b.accu, b.value(1n))),
      result: b.call('_==_', b.accu, b.value(1n)),
    });
  };

/** Makes a list; with one argument more than it needs, the first is a filter. */
const toList =
  (n: number): Macro =>
  (b, of, args) => {
    const { names, rest } = named(args, n);
    const [made = of, filter] = [...rest].reverse();
    const step = b.call('_+_', b.accu, b.list(made));
    return b.fold(of, names, { init: b.list(), step: b.when(filter, step) });
  };

const toMap =
  (withKey: boolean): Macro =>
  (b, of, args) => {
    const { names, rest } = named(args, 2);
    const [made = of, filter] = [...rest].reverse();
    const key = withKey ? [b.name(names[0]!)] : [];
    const step = b.call('cel.@mapInsert', b.accu, ...key, made);
    return b.fold(of, names, { init: b.map(), step: b.when(filter, step) });
  };

const filter: Macro = (b, of, args) => {
  const { names, rest } = named(args, 1);
  const step = b.call('_+_', b.accu, b.list(b.name(names[0]!)));
  return b.fold(of, names, { init: b.list(), step: b.when(rest[0], step) });
};

const optional =
  (name: string, wraps: boolean): Macro =>
  (b, of, [variable, made]) => {
    const v = nameIn(variable!, `${name}() variable name must be a simple identifier`);
    const bound = b.bind(v, b.method(of, 'value'), made!);
    const some = wraps ? b.call('optional.of', bound) : bound;
    return b.call('_?_:_', b.method(of, 'hasValue'), some, b.call('optional.none'));
  };

const SORTED = '@__sortBy_input__';

const sortBy: Macro = (b, of, args, at) => {
  if (of.op === 'value' || of.op === 'map') {
    const kinds = 'a list, identifier, comprehension, call or select expression';
    throw new CelSyntaxError(`sortBy can only be applied to ${kinds}`, of.at);
  }
  const keys = toList(1)(b, b.name(SORTED), args, at);
  return b.bind(SORTED, of, b.method(b.name(SORTED), '@sortByAssociatedKeys', keys));
};

/**
 * Macros by name and number of arguments.
 * Models: cel-go parser/macro.go, ext/comprehensions.go, ext/lists.go
 */
const MACROS: Readonly<Record<string, Macro>> = {
  all2: all(1),
  all3: all(2),
  exists2: exists(1),
  exists3: exists(2),
  exists_one2: existsOne(1),
  exists_one3: existsOne(2),
  existsOne2: existsOne(1),
  existsOne3: existsOne(2),
  map2: toList(1),
  map3: toList(1),
  filter2: filter,
  transformList3: toList(2),
  transformList4: toList(2),
  transformMap3: toMap(true),
  transformMap4: toMap(true),
  transformMapEntry3: toMap(false),
  transformMapEntry4: toMap(false),
  optMap2: optional('optMap', true),
  optFlatMap2: optional('optFlatMap', false),
  sortBy2: sortBy,
};

/** Expands a method call that is a macro; otherwise returns undefined. */
export function expandMacro(of: Cel, name: string, args: readonly Cel[], at: number) {
  const key = `${name}${args.length}`;
  if (!Object.hasOwn(MACROS, key)) return undefined;
  return MACROS[key]!(new Builder(at), of, args, at);
}

/** `has(a.b)`: whether the field is there. */
export function expandHas(args: readonly Cel[], at: number): Cel {
  const [field] = args;
  if (field?.op === 'select' && !field.test) return { ...field, test: true, at };
  throw new CelSyntaxError('invalid argument to has() macro', field?.at ?? at);
}
