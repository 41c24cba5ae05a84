import type { StoreState } from './mvcc/Store.ts';
import type { RaftState } from './raft/RaftState.ts';

/** Entries kept for slow followers, and how many more may pile up before the log is cut. */
const CATCH_UP_ENTRIES = 5_000;
const SNAPSHOT_COUNT = 10_000;

/** Entries kept although every member has applied them. */
const APPLIED_ENTRIES = 64;

/**
 * Returns the index of the oldest log entry that a member keeps. It drops entries as etcd does, and
 * earlier those that all members have applied: these are never sent again. Large entries go
 * with the history.
 */
export function firstKept(
  { applied, log, sizeLimit }: RaftState & StoreState,
  members: { leastApplied(): number },
): number {
  if (sizeLimit.dropped.index > log.first) return sizeLimit.dropped.index;
  const kept = applied - log.first;
  if (kept < 2 * APPLIED_ENTRIES) return log.first;
  if (kept >= SNAPSHOT_COUNT + CATCH_UP_ENTRIES) return applied - CATCH_UP_ENTRIES;
  return members.leastApplied() - APPLIED_ENTRIES;
}
