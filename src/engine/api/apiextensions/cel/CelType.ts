/** A type of CEL. */
export interface CelType {
  /** `param` is a type parameter, `opaque` a type of a library, `object` one with fields. */
  readonly kind: 'dyn' | 'error' | 'param' | 'simple' | 'opaque' | 'object';
  readonly name: string;
  /** Its parameters: `int` of `list(int)`. */
  readonly of: readonly CelType[];
  readonly fields?: ReadonlyMap<string, CelType>;
}

const NONE: readonly CelType[] = [];

function simple(name: string, of = NONE): CelType {
  return { kind: 'simple', name, of };
}

export const DYN: CelType = { kind: 'dyn', name: 'dyn', of: NONE };
/** Type of an invalid expression. It matches every type, so that an error is reported once. */
export const ERROR: CelType = { kind: 'error', name: '!error!', of: NONE };
export const BOOL = simple('bool');
export const INT = simple('int');
export const UINT = simple('uint');
export const DOUBLE = simple('double');
export const STRING = simple('string');
export const BYTES = simple('bytes');
export const NULL = simple('null');
export const TIMESTAMP = simple('timestamp');
export const DURATION = simple('duration');

const NAMED = new Map(
  [DYN, BOOL, INT, UINT, DOUBLE, STRING, BYTES, NULL, TIMESTAMP, DURATION].map((t) => [t.name, t]),
);

export function listType(element: CelType): CelType {
  return simple('list', [element]);
}

export function mapType(key: CelType, value: CelType): CelType {
  return simple('map', [key, value]);
}

export function optionalOf(value: CelType): CelType {
  return { kind: 'opaque', name: 'optional_type', of: [value] };
}

export function param(name: string): CelType {
  return { kind: 'param', name, of: NONE };
}

/** Returns an object whose fields are known. */
export function objectType(name: string, fields: ReadonlyMap<string, CelType>): CelType {
  return { kind: 'object', name, of: NONE, fields };
}

/** Formats a type as errors write it: `map(string, list(int))`. Models: cel-go checker/format.go */
export function typeText(t: CelType): string {
  return t.of.length === 0 ? t.name : `${t.name}(${t.of.map(typeText).join(', ')})`;
}

/** Cuts at commas outside of parentheses. */
function parts(text: string): readonly string[] {
  const out: string[] = [];
  let depth = 0;
  let from = 0;
  for (let i = 0; i <= text.length; i++) {
    const c = text[i];
    if (c === '(') depth++;
    else if (c === ')') depth--;
    if (i === text.length || (c === ',' && depth === 0)) {
      out.push(text.slice(from, i).trim());
      from = i + 1;
    }
  }
  return text === '' ? [] : out;
}

/** Reads a type as `typeText` writes it. Capital letters alone are type parameters. */
export function readType(text: string): CelType {
  const known = NAMED.get(text);
  if (known) return known;
  if (/^[A-Z]$/.test(text)) return param(text);
  const open = text.indexOf('(');
  const name = open < 0 ? text : text.slice(0, open);
  const of = open < 0 ? NONE : readTypes(text.slice(open + 1, -1));
  const own = name === 'list' || name === 'map' || name === 'type';
  return { kind: own ? 'simple' : 'opaque', name, of };
}

/** Reads a list of types. */
export function readTypes(text: string): readonly CelType[] {
  return parts(text).map(readType);
}

export function sameType(x: CelType, y: CelType): boolean {
  if (x === y) return true;
  if (x.name !== y.name || x.kind !== y.kind || x.of.length !== y.of.length) return false;
  return x.of.every((t, i) => sameType(t, y.of[i]!));
}
