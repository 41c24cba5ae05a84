import { checkCount } from '../../../../engine/shell/limits.ts';
import type { Dict, Functions } from '../../../../engine/go/template/templateValues.ts';
import {
  checkDepth,
  goTypeOf,
  isDict,
  isNil,
  isTruth,
  reflectKind,
  mapValues,
  setKey,
  sortedKeys,
  takes,
  typed,
  typeName,
  valueAt,
} from '../../../../engine/go/template/templateValues.ts';
import { stringList, toText } from './types.ts';
import { asValues } from './valuesType.ts';

/** Copies maps and lists with their types. Structs and files do not change, and are shared. */
export function deepCopy<T>(v: T): T {
  const type = goTypeOf(v);
  if (type?.base) return asValues(deepCopy(type.base)) as T;
  if (type?.methods || !(Array.isArray(v) || isDict(v))) return v;
  const copy = Array.isArray(v) ? v.map(deepCopy) : mapValues(v, deepCopy);
  return (type ? typed(copy, type) : copy) as T;
}

/** Without `overwrites`, only missing and empty values are filled. Models: dario.cat/mergo */
function merge(whole: Dict, other: Dict, overwrites: boolean): void {
  let maps = 0;
  const visit = (target: Dict, source: Dict, depth: number): void => {
    checkDepth(depth);
    checkCount(++maps);
    for (const [key, value] of Object.entries(source)) {
      const old = valueAt(target, key);
      if (isDict(value) && isDict(old) && !goTypeOf(old)?.isNil) {
        if (old !== value) visit(old, value, depth + 1);
        if (isTruth(old)) continue;
      }
      if (overwrites || (!isNil(value) && !isTruth(old))) setKey(target, key, value);
    }
  };
  visit(whole, other, 0);
}

const merging = (overwrites: boolean) =>
  takes('map ...map', (first: Dict, ...sources: Dict[]) => {
    const isFilled = goTypeOf(first)?.isNil && sources.some((m) => !goTypeOf(m)?.isNil);
    const target = isFilled ? {} : first;
    for (const source of sources) merge(target, source, overwrites);
    return target;
  });

function asserted(v: unknown, type: string): unknown {
  if (typeName(v) === type) return v;
  throw new Error(
    `interface conversion: interface {} is ${isNil(v) ? 'nil' : typeName(v)}, not ${type}`,
  );
}

function dig(...args: unknown[]): unknown {
  if (args.length < 3) throw new Error('dig needs at least three arguments');
  const map = (v: unknown): Dict => asserted(v, 'map[string]interface {}') as Dict;
  let at: unknown = map(args.at(-1));
  for (const key of args.slice(0, -2).map((v) => asserted(v, 'string') as string)) {
    at = valueAt(map(at), key);
    if (at === undefined) return args.at(-2);
  }
  return at;
}

function dict(...args: unknown[]): Dict {
  const m: Dict = {};
  for (let i = 0; i < args.length; i += 2) {
    setKey(m, toText(args[i]), i + 1 < args.length ? args[i + 1] : '');
  }
  return m;
}

const withKeys = (keeps: boolean) =>
  takes('map ...string', (m: Dict, ...keys: string[]) =>
    Object.fromEntries(Object.entries(m).filter(([key]) => keys.includes(key) === keeps)),
  );

/** Functions for maps, defaults and types. Models: Masterminds/sprig dict.go, defaults.go, reflect.go */
export const DICT_FUNCTIONS: Functions = {
  dict: takes('...any', dict),
  get: takes('map string', (m: Dict, key: string) => (Object.hasOwn(m, key) ? m[key] : '')),
  set: takes('map string any', (m: Dict, key: string, v: unknown) => {
    if (goTypeOf(m)?.isNil) throw new Error('assignment to entry in nil map');
    setKey(m, key, v);
    return m;
  }),
  unset: takes('map string', (m: Dict, key: string) => (delete m[key], m)),
  hasKey: takes('map string', Object.hasOwn),
  pluck: takes('string ...map', (key: string, ...all: Dict[]) =>
    all.filter((m) => Object.hasOwn(m, key)).map((m) => m[key]),
  ),
  keys: takes('...map', (...all: Dict[]) => stringList(all.flatMap(sortedKeys))),
  values: takes('map', (m: Dict) => sortedKeys(m).map((key) => m[key])),
  pick: withKeys(true),
  omit: withKeys(false),
  merge: merging(false),
  mergeOverwrite: merging(true),
  dig: takes('...any', dig),
  deepCopy: takes('tree', (v: unknown) => {
    if (isNil(v)) throw new Error('reflect: call of reflect.Value.Type on zero Value');
    return deepCopy(v);
  }),
  default: takes('any ...any', (fallback: unknown, v: unknown) => (isTruth(v) ? v : fallback)),
  empty: takes('any', (v: unknown) => !isTruth(v)),
  coalesce: takes('...any', (...all: unknown[]) => all.find(isTruth)),
  all: takes('...any', (...all: unknown[]) => all.every(isTruth)),
  any: takes('...any', (...all: unknown[]) => all.some(isTruth)),
  ternary: takes('any any bool', (yes: unknown, no: unknown, test: boolean) => (test ? yes : no)),
  typeOf: takes('any', typeName),
  typeIs: takes('string any', (name: string, v: unknown) => typeName(v) === name),
  typeIsLike: takes('string any', (name: string, v: unknown) =>
    [name, `*${name}`].includes(typeName(v)),
  ),
  kindOf: takes('any', reflectKind),
  kindIs: takes('string any', (kind: string, v: unknown) => reflectKind(v) === kind),
};
