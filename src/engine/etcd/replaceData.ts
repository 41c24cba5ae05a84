import type { EtcdActor } from './EtcdActor.ts';
import type { EtcdOp } from './EtcdApi.ts';
import type { StoreRoots } from './mvcc/Store.ts';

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

/** Gives stopped members the same store and an empty log. The new term makes them ignore messages under way. */
function resetMembers(members: readonly EtcdActor[], roots: StoreRoots): void {
  const index = Math.max(...members.map((m) => m.etcd.state.log.end));
  const term = Math.max(...members.map((m) => m.etcd.state.term)) + 1;
  for (const { etcd } of members) {
    const s = etcd.state;
    etcd.store.load(roots);
    s.log.reset(index + 1);
    s.commit = s.applied = s.stable = index;
    s.term = s.savedTerm = s.snapTerm = term;
    s.vote = s.savedVote = 0;
  }
}

/**
 * Restarts all members with the data of a snapshot, and returns the data before.
 * Reduced: revisions continue, and watchers get the differences.
 */
export function replaceData(
  members: readonly EtcdActor[],
  entries: Entries,
): { revision: number; entries: Entries } {
  const newest = members.reduce((a, b) => (b.etcd.state.applied > a.etcd.state.applied ? b : a));
  const { sim, etcd } = newest;
  const { revision, kvs } = etcd.state;
  const before = kvs.values().map(({ key, value }) => [key, JSON.stringify(value)] as const);
  const running = members.filter((member) => member.up);
  for (const member of members) sim.changes(member);
  for (const member of running) sim.stop(member, 'term');
  for (const op of differences(newest, entries)) etcd.store.txn({ success: [op] }, 0, 0);
  resetMembers(members, etcd.store.roots());
  for (const member of running) sim.start(member);
  return { revision, entries: before };
}
