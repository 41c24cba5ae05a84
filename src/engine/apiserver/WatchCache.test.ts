import { expect, it } from 'vitest';
import { PLog } from '../sim/PLog.ts';
import { PMap } from '../sim/PMap.ts';
import type { Change } from './ParsedChange.ts';
import { parseChange } from './ParsedChange.ts';
import { WatchCache } from './WatchCache.ts';

it('renewals of Leases do not push other changes out of the history', () => {
  const logs = { history: new PLog<Change>(), leaseHistory: new PLog<Change>() };
  const cache = new WatchCache({
    revision: 5,
    oldest: 5,
    leasesOldest: 0,
    cache: new PMap(),
    ...logs,
  });
  const put = (key: string, modRevision: number): void =>
    cache.apply(
      parseChange({ type: 'PUT', kv: { key: `/registry/${key}`, modRevision } } as Change),
    );
  const since = (resource: string, from: number): readonly number[] | 'gone' => {
    const seen: number[] = [];
    return cache.since(`/registry/${resource}/`, from, (c) => seen.push(c.kv.modRevision))
      ? seen
      : 'gone';
  };
  put('pods/default/web', 6);
  expect(since('leases', 4)).toBe('gone');
  for (let r = 7; r <= 30_000; r++) put('leases/kube-node-lease/a', r);
  expect(since('pods', 5)).toEqual([6]);
  expect(since('leases', 29_900)).toHaveLength(100);
  expect(since('leases', 29_899)).toBe('gone');
});
