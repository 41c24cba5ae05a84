import type { RaftState } from './raft/RaftState.ts';

/** Entries kept for slow followers, and how many more may pile up before the log is cut. */
const CATCH_UP_ENTRIES = 5_000;
const SNAPSHOT_COUNT = 10_000;

/** Entries kept although every member has applied them. */
const APPLIED_ENTRIES = 64;

/**
 * Returns the index of the oldest log entry that a member keeps. It drops entries as etcd does, and
 * earlier those that all members have applied: these are never sent again.
 */
export function firstKept(
  { applied, log }: RaftState,
  members: { leastApplied(): number },
): number {
  const kept = applied - log.first;
  if (kept < 2 * APPLIED_ENTRIES) return log.first;
  if (kept >= SNAPSHOT_COUNT + CATCH_UP_ENTRIES) return applied - CATCH_UP_ENTRIES;
  return members.leastApplied() - APPLIED_ENTRIES;
}
