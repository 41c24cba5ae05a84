import type { Field } from '../../api/fields/Field.ts';
import { equalJson } from '../patch/json.ts';
import type { Json } from './atom.ts';
import { atomOf, fieldBelow, isMap } from './atom.ts';
import type { FieldSet, FieldsV1, PathElement } from './FieldSet.ts';
import { EMPTY } from './FieldSet.ts';
import { indexed, isNothing } from './walk.ts';

/** Paths that are not owned: `drops` with everything below them, `stripped` only themselves. */
interface Excluded {
  readonly drops: FieldSet;
  readonly stripped: FieldSet;
}

const NOTHING: Excluded = { drops: EMPTY, stripped: EMPTY };
const LEAF: FieldsV1 = {};
const NO_FIELDS: Json = {};

function below(x: Excluded, pe: PathElement): Excluded {
  const drops = x.drops.children.get(pe) ?? EMPTY;
  const stripped = x.stripped.children.get(pe) ?? EMPTY;
  return drops === EMPTY && stripped === EMPTY ? NOTHING : { drops, stripped };
}

/**
 * Returns the fields in which a new value differs from its zero value, or undefined for none. The
 * result equals that of `updateOwners` without managers, in one pass and without field sets.
 */
export function createdFields(
  f: Field,
  zero: unknown,
  value: unknown,
  excluded: Excluded,
): FieldsV1 | undefined {
  if (value === zero || value === undefined) return undefined;
  const a = atomOf(f, value ?? zero);
  if (a.is === 'scalar' || a.atomic || (isNothing(zero) && isNothing(value)))
    return zero !== undefined && equalJson(zero, value) ? undefined : LEAF;
  let out: Record<PathElement, FieldsV1> | undefined;
  const add = (pe: PathElement, inner: FieldsV1 | undefined): void => {
    if (!inner || excluded.drops.members.has(pe)) return;
    if (inner === LEAF && excluded.stripped.members.has(pe)) return;
    (out ??= zero === undefined ? { '.': LEAF } : {})[pe] = inner;
  };
  if (a.is === 'list') {
    for (const [pe, items] of [...indexed(a, value)].sort(([x], [y]) => (x < y ? -1 : 1)))
      add(
        pe,
        items.length > 1 ? LEAF : createdFields(a.of, undefined, items[0], below(excluded, pe)),
      );
  } else if (isMap(value)) {
    const zeros = isMap(zero) ? zero : NO_FIELDS;
    for (const key of Object.keys(value).sort()) {
      const field = fieldBelow(a, key);
      const pe = `f:${key}`;
      if (field) add(pe, createdFields(field, zeros[key], value[key], below(excluded, pe)));
    }
  }
  return out ?? (zero === undefined ? LEAF : undefined);
}
