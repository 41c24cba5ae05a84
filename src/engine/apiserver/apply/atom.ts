import { isMap } from '../../go/json/jsonValue.ts';
import type { Field, Fields, Struct } from '../../api/fields/Field.ts';
import type { PathElement } from './FieldSet.ts';

/** A field's type for server-side apply. Models: structured-merge-diff schema Atom */
export type Atom =
  | { readonly is: 'scalar'; readonly of: 'string' | 'numeric' | 'boolean' | 'untyped' }
  | {
      readonly is: 'list';
      readonly atomic: boolean;
      /** Fields that identify an element; empty for a set of scalars. */
      readonly keys: readonly string[];
      readonly of: Field;
    }
  | {
      readonly is: 'map';
      readonly atomic: boolean;
      /** Declared fields; elements of a plain map are `of`. */
      readonly fields?: Fields;
      /** Also the type of undeclared fields, where these are allowed. */
      readonly of?: Field;
    };

/** An arbitrary value, treated as atomic. */
const ANYTHING: Atom = { is: 'map', atomic: true };

const atoms = new WeakMap<Field, Atom>();

function listAtom(f: Field): Atom {
  const keys = f.keys ?? (f.mergeKey ? [f.mergeKey] : []);
  const isSet = f.set === true || f.mergeKey === '';
  const atomic = f.atomic === true || (keys.length === 0 && !isSet);
  return { is: 'list', atomic, keys, of: f.of! };
}

function make(f: Field): Atom {
  const atomic = f.atomic === true;
  switch (f.type) {
    case 'struct': {
      const { fields, others } = f.struct!();
      return { is: 'map', atomic, fields, ...(others ? { of: others } : {}) };
    }
    case 'map':
      return { is: 'map', atomic, of: f.of! };
    case 'list':
      return listAtom(f);
    case 'string':
    case 'bytes':
      return { is: 'scalar', of: 'string' };
    case 'bool':
      return { is: 'scalar', of: 'boolean' };
    case 'int32':
    case 'int64':
    case 'float64':
      return { is: 'scalar', of: 'numeric' };
    case 'any':
      return ANYTHING;
    default:
      return { is: 'scalar', of: 'untyped' };
  }
}

/** Deduces the atom of a value without a schema: maps are granular, lists are atomic. */
function deduced(f: Field, v: unknown): Atom {
  if (Array.isArray(v)) return { is: 'list', atomic: true, keys: [], of: f };
  const scalar = v !== null && v !== undefined && typeof v !== 'object';
  return scalar ? { is: 'scalar', of: 'untyped' } : { is: 'map', atomic: false, of: f };
}

/** Returns the atom of a field; without a schema it is deduced from the value. */
export function atomOf(f: Field, value?: unknown): Atom {
  if (f.open) return deduced(f, value);
  let a = atoms.get(f);
  if (!a) atoms.set(f, (a = make(f)));
  return a;
}

const roots = new WeakMap<Struct, Field>();

/** Returns a kind's struct as a field, so that the whole object is walked like its parts. */
export function rootOf(s: Struct): Field {
  let f = roots.get(s);
  if (!f) roots.set(s, (f = { type: 'struct', struct: () => s }));
  return f;
}

/** Whether a map's key is a field of a struct. */
export function isDeclared(a: Atom & { is: 'map' }, key: string): boolean {
  return a.fields !== undefined && Object.hasOwn(a.fields, key);
}

/** Returns the field below a map's key; undefined: not declared. */
export function fieldBelow(a: Atom & { is: 'map' }, key: string): Field | undefined {
  return a.fields && Object.hasOwn(a.fields, key) ? a.fields[key] : a.of;
}

export type Json = Readonly<Record<string, unknown>>;

/** Fields that are always there have their zero as default in the API's schema. */
function defaultKey(f: Field | undefined): unknown {
  if (f?.default !== undefined || !f?.required || f.pointer) return f?.default;
  return f.type === 'string' ? '' : f.type.startsWith('int') ? 0 : undefined;
}

/**
 * Returns the path element that identifies a list item, or an error.
 * Models: typed listItemToPathElement
 */
export function elementOf(
  a: Atom & { is: 'list' },
  item: unknown,
): PathElement | { readonly error: string } {
  if (a.keys.length === 0) {
    if (item === null || item === undefined) {
      return { error: "associative list without keys has an element that's an explicit null" };
    }
    if (isMap(item)) {
      return { error: "associative list without keys has an element that's a map type" };
    }
    if (Array.isArray(item)) {
      return { error: 'not supported: associative list with lists as elements' };
    }
    return `v:${JSON.stringify(item)}`;
  }
  if (item === null || item === undefined) {
    return { error: 'associative list with keys may not have a null element' };
  }
  if (!isMap(item)) return { error: 'associative list with keys may not have non-map elements' };
  const key: Record<string, unknown> = {};
  const fields = a.of.struct!().fields;
  for (const k of [...a.keys].sort()) {
    const v = item[k] ?? defaultKey(fields[k]);
    if (v !== undefined) key[k] = v;
  }
  if (Object.keys(key).length > 0) return `k:${JSON.stringify(key)}`;
  const keys = a.keys.map((k) => JSON.stringify(k)).join(' ');
  return {
    error: `associative list with keys has an element that omits all key fields [${keys}] (and doesn't have default values for any key fields)`,
  };
}
