import { isMap } from '../../../../../src/engine/go/json/jsonValue.ts';
import type { Dice } from '../../common/Dice.ts';

type Path = readonly (string | number)[];

/** A new value at a path of a manifest; `undefined` removes it. */
export interface Edit {
  readonly path: Path;
  readonly value: unknown;
}

/** The fields that say which object a manifest is. */
const IDENTITY = new Set(['apiVersion', 'kind', 'metadata', 'metadata.name']);

function childrenOf(value: unknown): readonly [string | number, unknown][] {
  if (Array.isArray(value)) return [...value.entries()];
  return isMap(value) ? Object.entries(value) : [];
}

/** Returns every place of a manifest with its value. */
function places(value: unknown, above: Path = []): readonly Edit[] {
  return childrenOf(value).flatMap(([key, child]) => {
    const path = [...above, key];
    const own = IDENTITY.has(path.join('.')) ? [] : [{ path, value: child }];
    return [...own, ...places(child, path)];
  });
}

function valueAt(value: unknown, path: Path): unknown {
  return path.reduce((at, key) => (at as Record<string, unknown> | undefined)?.[key], value);
}

export function edited(target: unknown, { path: [key, ...path], value }: Edit): unknown {
  if (key === undefined) return value;
  const child = edited(valueAt(target, [key]), { path, value });
  if (typeof key === 'string') return { ...(target as object), [key]: child };
  const list: unknown[] = Array.isArray(target) ? target : [];
  return list.toSpliced(key, 1, ...(child === undefined ? [] : [child]));
}

/** Returns an edit that removes a part of a manifest, or takes one over from another. */
export function change(dice: Dice, manifest: unknown, other: unknown): Edit {
  const differing = places(other).filter(({ path, value }) => {
    const hasParent = typeof valueAt(manifest, path.slice(0, -1)) === 'object';
    return hasParent && JSON.stringify(value) !== JSON.stringify(valueAt(manifest, path));
  });
  if (differing.length > 0 && dice.chance(4, 5)) return dice.pick(differing);
  return { path: dice.pick(places(manifest)).path, value: undefined };
}

function wrongValues(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [-1, 0, 70_000, -1, 0, 101, `${value}`, 0.5];
  if (typeof value === 'boolean') return [!value, !value, `${value}`];
  if (Array.isArray(value)) return [[], [...value, value[0]], [...value, value[0]], value[0]];
  if (typeof value !== 'string') return [{}, {}, null, [value], 'web'];
  const [lower, upper] = [value.toLowerCase(), value.toUpperCase()];
  const texts = ['', value === lower ? upper : lower, `${value}_1`, `${value} `, `my ${value}`];
  const odd = [`/${value}`, `${value}-`, value.slice(0, -1), `${value}B`, value.padEnd(64, 'x')];
  return [...texts, ...texts, ...odd, '*', '8080', 8080, true];
}

/** Returns a mistake: a wrong value, or a key that is missing, misspelled or wrongly indented. */
export function mistake(dice: Dice, manifest: unknown): Edit {
  const { path, value } = dice.pick(places(manifest));
  const [key, parent] = [path.at(-1), path.slice(0, -1)];
  if (dice.chance(1, 5)) return { path, value: undefined };
  if (typeof key !== 'string' || dice.chance(7, 8)) {
    return { path, value: dice.pick(wrongValues(value)) };
  }
  const outer = parent.findLastIndex((k) => typeof k === 'string');
  if (outer >= 0 && dice.chance(1, 2)) return { path: [...parent.slice(0, outer), key], value };
  return { path: [...parent, dice.pick([`${key}s`, key.slice(0, -1), key.toUpperCase()])], value };
}

/** Returns the merge patch of an edit, which has to repeat a whole list. */
export function mergePatchOf(manifest: unknown, edit: Edit): unknown {
  const list = edit.path.findIndex((key) => typeof key === 'number');
  const path = list < 0 ? edit.path : edit.path.slice(0, list);
  return edited({}, { path, value: valueAt(edited(manifest, edit), path) ?? null });
}

/** Returns the strategic patch of an edit, where an item of a list is named by its first field. */
export function strategicPatchOf(target: unknown, { path: [key, ...path], value }: Edit): unknown {
  if (key === undefined) return value ?? null;
  const old = valueAt(target, [key]);
  const child = strategicPatchOf(old, { path, value });
  if (typeof key === 'string') return { [key]: child };
  if (!isMap(old) || (child !== null && !isMap(child))) return child === null ? [] : [child];
  return [{ ...Object.fromEntries(Object.entries(old).slice(0, 1)), ...(child ?? DELETED) }];
}

const DELETED = { $patch: 'delete' };

export function jsonPatchOf(manifest: unknown, { path, value }: Edit): unknown {
  const pointer = path.map((key) => `/${`${key}`.replaceAll('/', '~1')}`).join('');
  const op = valueAt(manifest, path) === undefined ? 'add' : 'replace';
  return [value === undefined ? { op: 'remove', path: pointer } : { op, path: pointer, value }];
}
