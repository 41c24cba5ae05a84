import type { Item } from './Item.ts';

/** Values that replace the earlier one even if they are lists or empty. */
const REPLACED = new Set(['command', 'entrypoint', 'test']);

/** Lists that may be written as their only text. */
const LISTS = new Set(['env_file', 'tmpfs']);

/** Returns a list of `NAME=VALUE` or of names as a map, so that it can be merged with one. */
function asMap(item: Item): ReadonlyMap<string, Item> {
  if (!item.isList) return item.value as ReadonlyMap<string, Item>;
  return new Map(
    item.list().map((entry) => {
      if (typeof entry.value !== 'string')
        return item.refuse({ en: 'a list of strings', ko: '문자열의 목록' });
      const [name = '', ...value] = entry.value.split('=');
      return [name, entry.withValue(value.length > 0 ? value.join('=') : null, name)];
    }),
  );
}

/** Returns a value merged into an earlier one, as Compose does for `extends` and for several files. */
export function merged(base: Item | undefined, own: Item): Item {
  if (!base || base.value === null || own.replaces) return own;
  if (REPLACED.has(own.key) && !base.isMap) return own;
  if (own.value === null) return base;
  // Notes belong at the lines of the file that the user sees.
  const shown = own.isFromOtherFile ? base : own;
  if (base.isMap || own.isMap) {
    if (typeof base.value === 'string' || typeof own.value === 'string') return own;
    const entries = new Map(asMap(base));
    // A variable without a value asks for the one of the shell.
    for (const [key, item] of asMap(own))
      entries.set(key, own.key === 'environment' ? item : merged(entries.get(key), item));
    return shown.withValue(entries);
  }
  const isList = base.isList || own.isList || LISTS.has(own.key);
  return isList ? shown.withValue([...base.oneOrList(), ...own.oneOrList()]) : own;
}
