import type { Actor } from '../sim/Actor.ts';
import type { Etcd } from './Etcd.ts';
import type { EtcdOp } from './EtcdApi.ts';
import type { EtcdCluster } from './members/EtcdCluster.ts';
import type { StoreRoots } from './mvcc/Store.ts';

type Process = Actor & { readonly etcd: Etcd };
type Values = ReadonlyMap<string, unknown>;

const uidOf = (value: unknown): unknown =>
  (value as { metadata?: { uid?: unknown } } | undefined)?.metadata?.uid;

/** Returns the writes that lead to other data. An object with another uid is deleted first, and expired Events stay deleted. */
function differences({ state: { kvs } }: Etcd, wanted: Values): readonly EtcdOp[] {
  const gone = kvs
    .values()
    .filter(({ key, value }) => !wanted.has(key) || uidOf(wanted.get(key)) !== uidOf(value));
  const changed = [...wanted].filter(([key, value]) =>
    kvs.has(key)
      ? JSON.stringify(kvs.get(key)!.value) !== JSON.stringify(value)
      : !key.startsWith('/registry/events/'),
  );
  return [
    ...gone.map(({ key }) => ({ op: 'delete' as const, key })),
    ...changed.map(([key, value]) => ({
      op: 'put' as const,
      key,
      value,
      lease: kvs.get(key)?.lease ?? 0,
    })),
  ];
}

/** Gives stopped members the same store and an empty log. The new term makes them ignore messages under way. */
function resetMembers(members: readonly Process[], roots: StoreRoots, cluster: EtcdCluster): void {
  const index = Math.max(...members.map((m) => m.etcd.state.log.end));
  const term = Math.max(...members.map((m) => m.etcd.state.term)) + 1;
  for (const { etcd } of members) {
    const s = etcd.state;
    etcd.store.load(roots);
    s.log.reset(index + 1);
    s.commit = s.applied = s.stable = index;
    s.term = s.savedTerm = s.snapTerm = term;
    s.vote = s.savedVote = 0;
    s.role = 'follower';
    etcd.configure(cluster);
  }
}

/**
 * Restarts members with other data, and with the configuration of the newest unless one is given.
 * Reduced: revisions continue, and watchers get the differences.
 */
export function replaceData(
  members: readonly Process[],
  values: Values,
  cluster?: EtcdCluster,
): void {
  const { sim, etcd } = members.reduce((a, b) =>
    b.etcd.state.applied > a.etcd.state.applied ? b : a,
  );
  const running = members.filter((member) => member.up);
  for (const member of members) sim.changes(member);
  for (const member of running) sim.stop(member, 'term');
  for (const op of differences(etcd, values)) etcd.store.txn({ success: [op] }, 0, 0);
  resetMembers(members, etcd.store.roots(), cluster ?? etcd.state.cluster);
  for (const member of running) sim.start(member);
}
