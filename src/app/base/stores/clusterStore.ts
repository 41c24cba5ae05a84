import { create } from 'zustand';
import type { Frame } from '../../../protocol/messages.ts';
import { type ClusterView, emptyCluster, patched, type Rows } from './ClusterView.ts';
import { type PodChange, PodTable } from './PodTable.ts';
import { rowListeners } from './rowListeners.ts';
import { showClock } from './timeStore.ts';

/** The page's mirror of the worker's cluster. */
export const useCluster = create<ClusterView>(emptyCluster);

/** The mirror as it is now, for code outside of rendering. */
export const readCluster = (): ClusterView => useCluster.getState();

/** Returns the mirror as it is now, for a picture that keeps it. Later frames change its Pods and Events in place. */
export function copyCluster(): ClusterView {
  const cluster = readCluster();
  const pods = new PodTable(new Map([...cluster.pods.values()].map((pod) => [pod.uid, pod])));
  return { ...cluster, pods, events: { rows: new Map(cluster.events.rows) } };
}

/** Returns whether every node that the page has a row of is powered and ready. */
export function allNodesRun({ nodes }: ClusterView): boolean {
  const all = Object.values(nodes);
  const joined = all.filter((n) => !n.prepared);
  if (joined.length === 0) return all.length === 0;
  return joined.every((n) => n.status === 'Ready' && n.powered);
}

/** Returns the cluster's Events by key. */
export const readEvents = (): ClusterView['events'] => readCluster().events;

/** Notifies the listeners of single Pods and of a node's Pods. */
function notifyPodListeners(changes: readonly PodChange[]): void {
  const keys = new Set<string>();
  for (const row of changes.flatMap(({ was, is }) => [was, is])) {
    if (row) keys.add(row.uid).add(`on/${row.node}`);
  }
  rowListeners.notify(keys);
}

/** Updates the store. Subscribers are not notified when nothing changed. */
function write(next: Partial<ClusterView>): void {
  const old = readCluster();
  const keys = Object.keys(next) as (keyof ClusterView)[];
  if (keys.some((k) => next[k] !== old[k])) useCluster.setState(next);
}

/** Writes rows into the mirror, together with other fields. `replacesAll` drops the existing rows. */
export function writeRows(f: Rows, fields: Partial<ClusterView>, replacesAll = false): void {
  const old = replacesAll ? emptyCluster() : readCluster();
  const { rows, changes } = patched(old, f);
  write({ totals: old.totals, past: old.past, ...fields, ...rows });
  if (replacesAll) rowListeners.notifyAll();
  else notifyPodListeners(changes);
}

/** Writes one frame into the mirror. A new epoch replaces it; in a large cluster the next overview does. */
export function mirror(f: Frame): void {
  const { epoch, past, large = false, load = false } = f;
  const known = readCluster();
  writeRows(
    f,
    { epoch, large, load, ...(past && { past }) },
    epoch !== known.epoch && !(large && known.large),
  );
  showClock(f);
}

/** Counts the times that another cluster has taken the place of the open one. Unlike `epoch`, it ignores Undo. */
/** The page's mirror of the worker's cluster. */
export const useClustersBegun = create(() => 0);

/** Records that another cluster is about to begin. */
export function noteClusterBegun(): void {
  useClustersBegun.setState((count) => count + 1, true);
}

/** Records whether the worker has fallen silent. */
export function setSilent(silent: boolean): void {
  useCluster.setState({ silent });
}

/** Shows a fault after which the cluster runs on; '' closes the notice. */
export function setSurvived(survived: string): void {
  useCluster.setState({ survived });
}

/** Shows the fault that has stopped the cluster; '' after it has recovered. */
export function setCrash(crash: string): void {
  useCluster.setState({ crash });
}
