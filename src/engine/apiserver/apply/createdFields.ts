import { equalJson, isMap } from '../../go/json/jsonValue.ts';
import { decode } from '../../api/fields/decode.ts';
import type { Field } from '../../api/fields/Field.ts';
import type { Kind } from '../../api/Kind.ts';
import type { Atom, Json } from './atom.ts';
import { atomOf, rootOf } from './atom.ts';
import { STRIPPED } from './fieldManager.ts';
import type { FieldSet, FieldsV1, PathElement } from './FieldSet.ts';
import { EMPTY } from './FieldSet.ts';
import { resetOf } from './resets.ts';
import { indexed, isNothing } from './walk.ts';

/** A position in the objects of a kind. The positions below it are added at their first use. */
interface Position {
  readonly field: Field;
  /** Is undefined where it depends on the value. */
  readonly atom: Atom | undefined;
  /** The value here in the kind's zero object. */
  readonly zero: unknown;
  /** The paths below that are not owned, although their children may be. */
  readonly stripped: FieldSet;
  declared: ReadonlyMap<string, DeclaredField> | undefined;
  /** The position of list items and undeclared keys. */
  element: Position | undefined;
}

interface DeclaredField {
  readonly pe: PathElement;
  readonly position: Position;
  readonly isStripped: boolean;
}

type Entry = readonly [PathElement, FieldsV1];

const LEAF: FieldsV1 = {};
const roots = new WeakMap<Kind, Position>();

function positionOf(field: Field, zero?: unknown, stripped = EMPTY): Position {
  return {
    field,
    atom: field.open ? undefined : atomOf(field),
    zero,
    stripped,
    declared: undefined,
    element: undefined,
  };
}

function declaredFields({ field, zero, stripped }: Position): ReadonlyMap<string, DeclaredField> {
  const fields = new Map<string, DeclaredField>();
  for (const [key, of] of Object.entries(field.open ? {} : (field.struct?.().fields ?? {}))) {
    const pe = `f:${key}`;
    const position = positionOf(of, isMap(zero) ? zero[key] : undefined, stripped.children.get(pe));
    fields.set(key, { pe, position, isStripped: stripped.members.has(pe) });
  }
  return fields;
}

function mapEntries(at: Position, of: Field | undefined, value: Json): Entry[] {
  const entries: Entry[] = [];
  at.declared ??= declaredFields(at);
  for (const key in value) {
    const declared = at.declared.get(key);
    const below = declared?.position ?? (of && (at.element ??= positionOf(of)));
    const inner = below && fieldsAt(below, value[key]);
    if (inner && !(inner === LEAF && declared?.isStripped))
      entries.push([declared?.pe ?? `f:${key}`, inner]);
  }
  return entries;
}

function listEntries(at: Position, a: Atom & { is: 'list' }, value: unknown): Entry[] {
  const below = (at.element ??= positionOf(a.of));
  return Array.from(indexed(a, value), ([pe, items]) => [
    pe,
    items.length > 1 ? LEAF : fieldsAt(below, items[0])!,
  ]);
}

/** Returns the entries as an object with sorted keys. `isNew`: the parent itself is owned too. */
function toFields(entries: Entry[], isNew: boolean): FieldsV1 | undefined {
  if (entries.length === 0) return isNew ? LEAF : undefined;
  const out: Record<PathElement, FieldsV1> = isNew ? { '.': LEAF } : {};
  for (const entry of entries.sort((x, y) => (x[0] < y[0] ? -1 : 1))) out[entry[0]] = entry[1];
  return out;
}

function fieldsAt(at: Position, value: unknown): FieldsV1 | undefined {
  const { zero } = at;
  if (value === zero || value === undefined) return undefined;
  const a = at.atom ?? atomOf(at.field, value ?? zero);
  if (a.is === 'scalar' || a.atomic || (zero !== undefined && isNothing(zero) && isNothing(value)))
    return zero !== undefined && equalJson(zero, value) ? undefined : LEAF;
  if (a.is === 'list') return toFields(listEntries(at, a, value), zero === undefined);
  return toFields(isMap(value) ? mapEntries(at, a.of, value) : [], zero === undefined);
}

/**
 * Returns the fields in which a new, decoded object differs from its zero value, or undefined for
 * none. The result equals that of `updateOwners` without managers, in one pass and without field sets.
 */
export function createdFields(kind: Kind, object: object): FieldsV1 | undefined {
  let root = roots.get(kind);
  if (!root)
    roots.set(
      kind,
      (root = positionOf(rootOf(kind.fields), decode(kind.fields, {}).value, STRIPPED)),
    );
  const entries = mapEntries(root, kind.fields.others, object as Json);
  const dropped = resetOf(kind, '')?.drops.members;
  return toFields(dropped ? entries.filter(([pe]) => !dropped.has(pe)) : entries, false);
}
