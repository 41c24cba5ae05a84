import type { Cluster } from '../engine/Cluster.ts';
import type { TraceRowView } from '../protocol/rows.ts';
import type { RowChanges } from './Observer.ts';
import { CallLog } from './simulated/CallLog.ts';

/** A row is written when its message leaves, and the receiver acts on it within this time, µs. */
const EFFECT_US = 1e6;

/** Time alone changes some answers, as when a cache expires. None gets older than this, µs. */
const EXPIRY_US = 5e6;

function isHeartbeat({ root, kind, verb }: TraceRowView): boolean {
  if (kind === 'work') return verb === 'Probed';
  return root === 0 && kind !== 'packet' && kind !== 'lost' && !verb.includes('Vote');
}

function hasOnlyHeartbeats(rows: RowChanges): boolean {
  const { nodes, pods, objects, events, gone, components, trace } = rows;
  return (
    [nodes, pods, objects, events, Object.keys(gone)].every(({ length }) => length === 0) &&
    // The rows of etcd and the API server have the revision, which every Lease increases.
    components.every(({ raft, serves }) => raft ?? serves) &&
    trace.every(isHeartbeat)
  );
}

/** Returns a number that grows with what changes without a row: processes, sockets, files and calls. */
function innerVersion(cluster: Cluster): number {
  const { changes, acceptedAt } = CallLog.of(cluster);
  return cluster.runtimes.reduce(
    (sum, { containerd: { state } }) => sum + state.servers.version + state.disk.version,
    cluster.sim.lifecycle + changes + acceptedAt,
  );
}

/** Finds the frames of one cluster after which the page's answers still hold. */
export class ChangeWatch {
  readonly #cluster: Cluster;
  #version = '';
  /** Virtual times of the last change, and of the last frame that made the page ask, µs. */
  #changedAt = -Infinity;
  #askedAt = -Infinity;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Takes the rows of the next frame, and the number of commands so far. */
  isUnchanged(rows: RowChanges, commands: number): boolean {
    const { now } = this.#cluster.sim;
    const version = `${commands} ${innerVersion(this.#cluster)}`;
    if (version !== this.#version || !hasOnlyHeartbeats(rows)) this.#changedAt = now;
    this.#version = version;
    if (this.#askedAt > this.#changedAt + EFFECT_US && now < this.#askedAt + EXPIRY_US) return true;
    this.#askedAt = now;
    return false;
  }
}
