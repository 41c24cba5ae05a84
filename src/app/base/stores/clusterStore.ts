import { create } from 'zustand';
import type { Frame } from '../../../protocol/messages.ts';
import type { Totals } from '../../../protocol/overview.ts';
import type {
  ComponentRow,
  KubeEventRow,
  NodeRow,
  ObjectRow,
  PastRow,
} from '../../../protocol/rows.ts';
import { keepEqual, patchRecord } from './patchRecord.ts';
import type { PodChange } from './PodTable.ts';
import { PodTable } from './PodTable.ts';
import { rowListeners } from './rowListeners.ts';
import { showClock } from './timeStore.ts';
import { createPinnable, storeHook } from '../kit/pinnable.ts';

/** The page's mirror of the cluster: rows by key, parts that did not change stay the same object. */
export interface ClusterView {
  readonly epoch: number;
  /** Is true for a large cluster, of which the page has only the rows in `useWanted`, and totals. */
  readonly large: boolean;
  /** The browser outside sends a load. */
  readonly load: boolean;
  readonly totals: Totals | undefined;
  /** Names of the machines, in order; a new array only when machines come or go. */
  readonly machines: readonly string[];
  readonly nodes: Readonly<Record<string, NodeRow>>;
  readonly components: Readonly<Record<string, ComponentRow>>;
  /** Ids of the components; a new array only when some come or go. */
  readonly componentIds: readonly string[];
  readonly pods: PodTable;
  /** uids of the Pods of a node, in the order in which they came; '' for those without one. */
  readonly podsOn: Readonly<Record<string, readonly string[]>>;
  /** Objects of other kinds, by uid. */
  readonly objects: Readonly<Record<string, ObjectRow>>;
  /** Events by key. There are thousands, so the map is changed in place and gets a new wrapper. */
  readonly events: { readonly rows: Map<string, KubeEventRow> };
  readonly crash: string;
  /** The worker has sent nothing for some seconds. */
  readonly silent: boolean;
  /** The newest fault of the simulation after which the cluster runs on, or ''. */
  readonly survived: string;
  /** The seekable history; undefined before the first frame. */
  readonly past: PastRow | undefined;
}

const empty = (): ClusterView => ({
  epoch: 0,
  large: false,
  load: false,
  totals: undefined,
  machines: [],
  nodes: {},
  components: {},
  componentIds: [],
  pods: new PodTable(),
  podsOn: {},
  objects: {},
  events: { rows: new Map() },
  crash: '',
  silent: false,
  survived: '',
  past: undefined,
});

export const useCluster = createPinnable<ClusterView>(empty);

/** Returns the mirror that a component draws: the page's, or that of an experiment's run. */
export const useShownCluster = storeHook(useCluster);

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

/** Returns Pods by node after some of them changed: only the nodes concerned get new lists. */
function moved(old: ClusterView['podsOn'], changes: readonly PodChange[]): ClusterView['podsOn'] {
  let on: Record<string, readonly string[]> | undefined;
  for (const { was, is } of changes) {
    if (was?.node === is?.node) continue;
    on ??= { ...old };
    if (was) on[was.node] = (on[was.node] ?? []).filter((uid) => uid !== was.uid);
    if (is) on[is.node] = [...(on[is.node] ?? []), is.uid];
  }
  return on ?? old;
}

function patchEvents(
  old: ClusterView['events'],
  changed: readonly KubeEventRow[],
  gone: readonly string[],
): ClusterView['events'] {
  const { rows } = old;
  for (const event of changed) rows.set(event.key, event);
  for (const key of gone) rows.delete(key);
  return changed.length + gone.length === 0 ? old : { rows };
}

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

type Rows = Pick<Frame, 'nodes' | 'components' | 'pods' | 'objects' | 'events' | 'gone'>;

function patched(old: ClusterView, f: Rows) {
  const gone = { nodes: [], components: [], pods: [], objects: [], events: [], ...f.gone };
  const nodes = patchRecord(old.nodes, f.nodes, (n) => n.name, gone.nodes);
  const components = patchRecord(old.components, f.components, (c) => c.id, gone.components);
  const more = gone.components.length > 0 || f.components.some((c) => !(c.id in old.components));
  const { table, changes } = old.pods.patch(f.pods, gone.pods);
  const rows = {
    nodes,
    machines: nodes === old.nodes ? old.machines : keepEqual(old.machines, Object.keys(nodes)),
    components,
    componentIds: more ? Object.keys(components) : old.componentIds,
    podsOn: moved(old.podsOn, changes),
    pods: table,
    objects: patchRecord(old.objects, f.objects, (o) => o.uid, gone.objects),
    events: patchEvents(old.events, f.events, gone.events),
  };
  return { rows, changes };
}

/** Returns a mirror of another cluster than the page's. */
export function clusterOfRows(rows: Rows): ClusterView {
  return { ...empty(), ...patched(empty(), rows).rows };
}

/** Writes rows into the mirror, together with other fields. `replacesAll` drops the existing rows. */
export function writeRows(f: Rows, fields: Partial<ClusterView>, replacesAll = false): void {
  const old = replacesAll ? empty() : readCluster();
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
