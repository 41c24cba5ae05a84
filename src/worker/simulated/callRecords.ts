import type { Cluster } from '../../engine/Cluster.ts';
import { endlessLoads } from '../../engine/operations/endlessLoad.ts';
import { CallLog, type SavedCalls } from './CallLog.ts';
import { RecentCalls } from './RecentCalls.ts';
import { userRequestsOf } from './UserRequests.ts';

/** Starts the records of a cluster's calls, which are kept beside its state. */
export function startCallRecords(cluster: Cluster): void {
  CallLog.of(cluster);
  RecentCalls.of(cluster);
  if (endlessLoads(cluster)) userRequestsOf(cluster);
}

/** Takes the records to the moment of a keyframe. Those of the last seconds begin anew. */
export function rewindCallRecords(cluster: Cluster, saved: SavedCalls | undefined): void {
  CallLog.of(cluster).load(saved);
  RecentCalls.of(cluster).clear();
  userRequestsOf(cluster).clear();
}
