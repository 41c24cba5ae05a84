import type { Cluster } from '../../../engine/Cluster.ts';
import type { KeyValue } from '../../../engine/etcd/EtcdApi.ts';
import { differences, sortedRoot } from '../../../engine/sim/mapRoots.ts';
import type { ObservedCall } from '../../simulated/CallLog.ts';
import { CallLog } from '../../simulated/CallLog.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { isRead, ObjectIndex } from './ObjectIndex.ts';

/** A value outside of etcd that rules have read. */
interface Watched {
  readonly read: (cluster: Cluster) => unknown;
  value: unknown;
}

function summaryOf(calls: readonly ObservedCall[] = []): string {
  return calls
    .map((c) => `${c.podUid} ${c.host} ${c.port} ${c.outcome} ${c.first} ${c.latest}`)
    .join();
}

/** All that rules read: objects, observed calls, and values of the machines. Each has a tag. */
export class Sources {
  readonly cluster: Cluster;
  readonly index = new ObjectIndex();
  /** By the uid of the calling workload. */
  calls = new Map<string, ObservedCall[]>();
  /** The number of objects that were indexed or read. */
  visits = 0;
  readonly #watched = new Map<string, Watched>();
  #snapshot = sortedRoot<KeyValue>([], []);
  #callChanges = -1;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** Makes `update` report a tag whenever the result of a function has changed. */
  watch(tag: string, read: (cluster: Cluster) => unknown): void {
    if (!this.#watched.has(tag)) this.#watched.set(tag, { read, value: read(this.cluster) });
  }

  /** Catches up with the cluster, also after a seek. Returns the keys and tags that changed. */
  update(): ReadonlySet<string> {
    const changed = new Set<string>();
    const snapshot = newestMember(this.cluster).state.kvs.snap();
    for (const { key, old, now } of differences(this.#snapshot, snapshot)) {
      if (old?.value === now?.value || !isRead(key)) continue;
      this.visits++;
      const [before, after] = [old?.value, now?.value] as (Stored | undefined)[];
      for (const tag of this.index.replace(before, after)) changed.add(tag);
    }
    this.#snapshot = snapshot;
    for (const [tag, watched] of this.#watched) {
      const value = watched.read(this.cluster);
      if (value !== watched.value) changed.add(tag);
      watched.value = value;
    }
    for (const uid of this.#updateCalls()) changed.add(`calls ${uid}`);
    return changed;
  }

  #updateCalls(): readonly string[] {
    const log = CallLog.of(this.cluster);
    if (log.changes === this.#callChanges) return [];
    this.#callChanges = log.changes;
    const old = this.calls;
    this.calls = new Map();
    for (const call of log.all()) {
      if (!this.calls.has(call.workloadUid)) this.calls.set(call.workloadUid, []);
      this.calls.get(call.workloadUid)!.push(call);
    }
    const uids = [...new Set([...old.keys(), ...this.calls.keys()])];
    return uids.filter((uid) => summaryOf(old.get(uid)) !== summaryOf(this.calls.get(uid)));
  }
}
