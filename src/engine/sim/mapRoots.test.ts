import { expect, it } from 'vitest';
import { differences, sortedRoot } from './mapRoots.ts';
import { PMap } from './PMap.ts';

it.each([0, 1, 49, 5000])('builds a map of %i entries and finds its later changes', (length) => {
  const keys = Array.from({ length }, (_, i) => `k${i}`).sort();
  const before = sortedRoot(keys, keys);
  const map = new PMap<string, string>();
  map.load(before);
  expect(keys.map((k) => map.get(k))).toEqual(keys);
  const removed = keys.slice(0, 70);
  const added = Array.from({ length: 100 }, (_, i) => `new${i}`).sort();
  for (const key of removed) map.delete(key);
  for (const key of added) map.set(key, key);
  expect(differences(before, map.snap())).toEqual([
    ...removed.map((key) => ({ key, old: key })),
    ...added.map((key) => ({ key, now: key })),
  ]);
});
