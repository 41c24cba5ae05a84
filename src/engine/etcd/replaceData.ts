import type { EtcdActor } from './EtcdActor.ts';
import type { EtcdOp } from './EtcdApi.ts';

type Entries = readonly (readonly [key: string, json: string])[];

const uidOf = (value: unknown): unknown =>
  (value as { metadata?: { uid?: unknown } } | undefined)?.metadata?.uid;

/** Returns the writes that lead to other data. An object with another uid is deleted first, and expired Events stay deleted. */
function differences({ etcd }: EtcdActor, entries: Entries): readonly EtcdOp[] {
  const { kvs } = etcd.state;
  const wanted = new Map(entries.map(([key, json]) => [key, JSON.parse(json) as unknown]));
  const gone = kvs
    .values()
    .filter(({ key, value }) => !wanted.has(key) || uidOf(wanted.get(key)) !== uidOf(value));
  const changed = entries.filter(([key, json]) =>
    kvs.has(key)
      ? JSON.stringify(kvs.get(key)!.value) !== json
      : !key.startsWith('/registry/events/'),
  );
  return [
    ...gone.map(({ key }) => ({ op: 'delete' as const, key })),
    ...changed.map(([key]) => ({
      op: 'put' as const,
      key,
      value: wanted.get(key),
      lease: kvs.get(key)?.lease ?? 0,
    })),
  ];
}

/**
 * Restarts a cluster's only member with the data of a snapshot, and returns the data before. Does nothing
 * to several members. Reduced: revisions continue, and watchers get the differences.
 */
export function replaceData(
  [member, ...others]: readonly EtcdActor[],
  entries: Entries,
): { revision: number; entries: Entries } | undefined {
  if (!member || others.length > 0) return undefined;
  const { sim, etcd, up } = member;
  const { revision, kvs } = etcd.state;
  const before = kvs.values().map(({ key, value }) => [key, JSON.stringify(value)] as const);
  const writes = differences(member, entries);
  sim.changes(member);
  if (up) sim.stop(member, 'term');
  for (const op of writes) etcd.store.txn({ success: [op] }, 0, 0);
  if (up) sim.start(member);
  return { revision, entries: before };
}
