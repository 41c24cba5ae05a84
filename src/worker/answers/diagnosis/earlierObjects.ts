import type { Etcd } from '../../../engine/etcd/Etcd.ts';
import type { Change } from '../../../engine/etcd/mvcc/Store.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { isRead } from './ObjectIndex.ts';
import { timeOf, writtenAt } from './times.ts';

/** Objects as they were at an earlier time, by key; undefined for one that did not exist. */
export type Earlier = ReadonlyMap<string, Stored | undefined>;

function stampOf(value: unknown): number {
  const o = value as (Stored & { readonly spec?: { readonly renewTime?: string } }) | undefined;
  if (typeof o !== 'object') return 0;
  return o.kind === 'Lease' ? timeOf(o.spec?.renewTime) : writtenAt(o);
}

/** etcd's history has no times. A write has one if it advanced a timestamp of its object. */
function isAtOrBefore({ kv, prev }: Change, time: number): boolean {
  const stamp = stampOf(kv.value);
  return stamp <= time && stamp > stampOf(prev?.value);
}

/**
 * Returns the objects that have changed after a time, as they were then. A change without a time,
 * such as a deletion, counts from the next one that has a time; Leases are renewed every 2 s.
 */
export function earlierObjects({ state: { history } }: Etcd, time: number): Earlier {
  const earlier = new Map<string, Stored | undefined>();
  for (let i = history.end - 1; i >= history.first; i--) {
    const change = history.at(i)!;
    if (isAtOrBefore(change, time)) break;
    const old = change.prev?.value as Stored | undefined;
    if (isRead(change.kv.key)) earlier.set(objectKey(old ?? (change.kv.value as Stored)), old);
  }
  return earlier;
}
