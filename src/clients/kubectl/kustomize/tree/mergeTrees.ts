import { BuildError } from '../BuildError.ts';
import type { MergeSchema } from './mergeSchema.ts';
import { schemaOf } from './mergeSchema.ts';
import type { Tree } from './Tree.ts';
import {
  isEmpty,
  isNull,
  KEY_NOT_STRING,
  kindName,
  Mapping,
  nodeAt,
  Scalar,
  scalarAt,
  wrongKind,
} from './Tree.ts';

const DIRECTIVE = '$patch';
const STRATEGIES = /^(?:delete|replace|merge)$/;

/** The values of an item's merge keys; '' for a key that it lacks. */
type Identity = readonly string[];

/** Returns a key of an item as it was written, so null may be `null`. */
function keyText(item: Tree, key: string): string | undefined {
  const node = nodeAt(item, key);
  return node && (node instanceof Scalar ? node.text : '');
}

/** Removes `$patch` from a mapping, or the item `{$patch: …}` from a list, and returns its value. */
function takeDirective(patch: Mapping | Tree[] | undefined): string {
  const holder = Array.isArray(patch) ? patch.find((item) => nodeAt(item, DIRECTIVE)) : patch;
  if (!(holder instanceof Mapping) || !holder.has(DIRECTIVE)) return 'merge';
  if (Array.isArray(patch) && holder.size > 1) return 'merge';
  const strategy = scalarAt(holder, DIRECTIVE);
  if (!STRATEGIES.test(strategy)) throw new BuildError(`unknown patch strategy '${strategy}'`);
  if (Array.isArray(patch)) setItem(patch, [DIRECTIVE], [strategy], undefined);
  else holder.delete(DIRECTIVE);
  return strategy;
}

/**
 * Replaces the items that have an identity, or appends the item; undefined removes them. An empty
 * value matches any item with the key, so a patch's item without its key empties the list.
 */
function setItem(list: Tree[], keys: Identity, identity: Identity, item: Tree | undefined): void {
  const isMatch = (other: Tree): boolean =>
    other instanceof Mapping &&
    identity.every((v, i) => other.has(keys[i]!) && (v === '' || keyText(other, keys[i]!) === v));
  const rest = list.filter((other) => !isEmpty(other));
  const changed = rest.flatMap((other) => (!isMatch(other) ? [other] : item ? [item] : []));
  if (item && !rest.some(isMatch)) changed.push(item);
  list.length = 0;
  for (const other of changed) list.push(other);
}

/** Completes identities from others that differ only by a missing key, such as `protocol`. */
function completed(identities: Identity[]): Identity[] {
  for (const [i, own] of identities.entries()) {
    for (const [j, other] of identities.entries()) {
      const agree = own.every((v, k) => v === other[k] || v === '' || other[k] === '');
      if (agree && own.some((v, k) => v === other[k]))
        identities[i] = identities[j] = own.map((v, k) => v || other[k]!);
    }
  }
  return identities;
}

function findItem(list: readonly Tree[], keys: Identity, identity: Identity): Tree | undefined {
  const isAnonymous = identity.every((v) => v === '');
  return list.find((item) =>
    identity.every((v, i) => (v === '' && !isAnonymous) || keyText(item, keys[i]!) === v),
  );
}

/**
 * Merges lists by key. With one key, the items that the patch names come first; with two keys, only
 * its new items do. The last of several old items with one identity wins.
 */
function mergeItems(old: Tree[], patch: readonly Tree[], schema: MergeSchema): Tree[] {
  const allKeys = schema.keys ?? [];
  const written = [...patch, ...old].map((item) => allKeys.map((key) => scalarAt(item, key)));
  const distinct = [...new Map(written.map((id) => [id.join('\n'), id])).values()];
  const identities = allKeys.length > 1 ? completed(distinct) : distinct;
  const isUsed = allKeys.map((_, k) => identities.some((id) => id[k] !== ''));
  const used = (all: Identity): Identity =>
    all.filter((_, k) => isUsed[k] || !isUsed.includes(true));
  const keys = used(allKeys);
  const result: Tree[] = [];
  for (const identity of identities.map(used)) {
    const [before, change] = [findItem(old, keys, identity), findItem(patch, keys, identity)];
    const item = mergeTrees(before, change, { fields: schema.fields ?? {} });
    if (item instanceof Mapping && item.size > 0) {
      for (const [k, key] of keys.entries())
        if (!item.has(key) && identity[k]) item.put(key, new Scalar(identity[k]));
      setItem(result, keys, identity, item);
    } else setItem(old, keys, identity, undefined);
  }
  for (const item of old) {
    if (!(item instanceof Mapping) && !isNull(item)) throw wrongKind('MappingNode', item);
    const identity = keys.flatMap((key) => keyText(item, key) ?? []);
    if (keys.length > 1 || identity.length === 0) setItem(result, keys, identity, undefined);
    setItem(result, keys, identity, item);
  }
  return result;
}

function mergeLists(
  old: Tree[] | undefined,
  patch: Tree[] | undefined,
  schema: MergeSchema,
): Tree[] | undefined {
  const strategy = old ? takeDirective(patch) : 'replace';
  if (strategy === 'delete') return undefined;
  const base = (strategy === 'replace' ? patch : old) ?? [];
  if (schema.keys?.length) return mergeItems(base, patch ?? [], schema);
  const items = [...(patch ?? []), ...base].filter((item) => !isEmpty(item));
  return [...new Map(items.map((item) => [scalarAt(item), item])).values()];
}

function mergeMappings(
  old: Mapping | undefined,
  patch: Mapping | undefined,
  schema: MergeSchema | undefined,
): Mapping | undefined {
  const isIgnored = !old && !STRATEGIES.test(scalarAt(patch, DIRECTIVE));
  const strategy = isIgnored ? 'merge' : takeDirective(patch);
  const result = strategy === 'replace' ? patch : (old ?? patch);
  if (strategy === 'delete' || !result) return undefined;
  const fields = (schema ?? schemaOf(old) ?? schemaOf(patch))?.fields ?? {};
  for (const key of [...new Set([...result.keys(), ...(patch?.keys() ?? [])])].sort()) {
    const before = result.get(key);
    const inner = Object.hasOwn(fields, key) ? fields[key] : undefined;
    const after = mergeTrees(before, patch?.get(key), inner);
    if (after) result.put(key, after);
    else result.delete(key);
    if (!before && patch?.faults?.get(key) !== KEY_NOT_STRING) result.mark(key, undefined);
  }
  return result;
}

/**
 * Applies a strategic merge patch, changing both trees. Returns undefined for a deleted node.
 * A field without a value (`key:`) disappears even where the patch does not reach.
 * Models: kyaml yaml/merge2, yaml/walk
 */
export function mergeTrees(
  old: Tree | undefined,
  patch: Tree | undefined,
  schema?: MergeSchema,
): Tree | undefined {
  if (patch && isNull(patch)) return undefined;
  if (!patch && isNull(old)) return old?.text ? old : undefined;
  const before = isNull(old) ? undefined : old;
  if (before && patch && kindName(before) !== kindName(patch))
    throw wrongKind(kindName(before), patch);
  const node = patch ?? before;
  if (node instanceof Mapping)
    return mergeMappings(before as Mapping | undefined, patch as Mapping | undefined, schema);
  if (!Array.isArray(node) || !schema?.keys) return node;
  return mergeLists(before as Tree[] | undefined, patch as Tree[] | undefined, schema);
}
