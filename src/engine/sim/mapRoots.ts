import type { PMapRoot } from './PMap.ts';

type TreeNode<V> = PMapRoot<string, V>['root'];

/** Entries of a node that is built in bulk; leaves room for insertions. */
const FILL = 48;

function chunks<T>(list: readonly T[]): T[][] {
  const length = Math.max(1, Math.ceil(list.length / FILL));
  return Array.from({ length }, (_, i) => list.slice(i * FILL, (i + 1) * FILL));
}

/** Builds a snapshot of a `PMap` in linear time. The keys must be distinct and sorted. */
export function sortedRoot<V>(keys: readonly string[], values: readonly V[]): PMapRoot<string, V> {
  const v = chunks(values);
  let level = chunks(keys).map((k, i): TreeNode<V> => ({
    e: 0,
    k,
    v: v[i]!,
    ve: null,
    c: null,
    h: null,
  }));
  while (level.length > 1) {
    level = chunks(level).map((c) => ({
      e: 0,
      k: c.map((n) => n.k[0]!),
      v: null,
      ve: null,
      c,
      h: null,
    }));
  }
  return { root: level[0]!, size: keys.length };
}

/** An entry that two snapshots do not share; a side is undefined where the key is absent. */
export interface Difference<V> {
  readonly key: string;
  readonly old: V | undefined;
  readonly now: V | undefined;
}

/** Compares two snapshots by identity of their values, without visiting the subtrees they share. */
export function differences<V>(
  from: PMapRoot<string, V>,
  to: PMapRoot<string, V>,
): readonly Difference<V>[] {
  let [before, after] = [[from.root], [to.root]];
  while (before[0]?.c ?? after[0]?.c) {
    const x = new Set(before.flatMap((n) => n.c ?? n));
    after = after.flatMap((n) => n.c ?? n).filter((n) => !x.delete(n));
    before = [...x];
  }
  const left = new Map(before.flatMap((n) => n.k.map((key, i) => [key, n.v![i]!] as const)));
  const changed: Difference<V>[] = [];
  for (const n of after) {
    n.k.forEach((key, i) => {
      if (left.get(key) !== n.v![i]) changed.push({ key, old: left.get(key), now: n.v![i] });
      left.delete(key);
    });
  }
  return [...Array.from(left, ([key, old]) => ({ key, old, now: undefined })), ...changed];
}
