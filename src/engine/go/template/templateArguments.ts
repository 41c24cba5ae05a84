// How the arguments of a function get the types of its parameters.
// Models: text/template exec.go evalArg, validateType

import type { Operand } from './parseTemplate.ts';
import { goTypeOf, Int, integerOf, typed, typeName } from './templateValues.ts';

/** The parameters that take nil, with Go's names of their types. */
const NILABLE: Readonly<Record<string, string>> = {
  map: 'map[string]interface {}',
  list: '[]interface {}',
};
const LITERALS: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int: 'integer',
  float64: 'float',
};

const isAny = (parameter: string): boolean => parameter === 'any' || parameter === 'tree';

/** Returns a computed value as an argument. Throws when it has another type. */
export function valueArgument(v: unknown, parameter: string): unknown {
  if (isAny(parameter)) return v;
  const wanted = NILABLE[parameter] ?? parameter;
  if (v === undefined) {
    if (NILABLE[parameter])
      return typed(parameter === 'map' ? {} : [], { name: wanted, isNil: true });
    throw new Error(`invalid value; expected ${wanted}`);
  }
  const given = goTypeOf(v)?.base ?? v;
  if (typeName(given) === wanted) return given instanceof Int ? Number(given.value) : given;
  const got = v === null ? 'interface {}' : typeName(v);
  throw new Error(`wrong type for value; expected ${wanted}; got ${got}`);
}

/** Returns a literal as an argument. Unlike a computed number, it converts to the wanted type. */
export function literalArgument(
  { value, text }: Extract<Operand, { type: 'literal' }>,
  parameter: string,
): unknown {
  if (isAny(parameter)) return value;
  if (value === undefined) {
    if (NILABLE[parameter]) return valueArgument(value, parameter);
    throw new Error(`cannot assign nil to ${parameter}`);
  }
  const noun = LITERALS[parameter];
  if (!noun)
    throw new Error(`can't handle ${text} for arg of type ${NILABLE[parameter] ?? parameter}`);
  const number = value instanceof Int ? Number(integerOf(value)) : value;
  const fits = parameter === 'int' ? Number.isInteger(number) : typeName(number) === parameter;
  if (fits) return number;
  throw new Error(`expected ${noun}; found ${text}`);
}
