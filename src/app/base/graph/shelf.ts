import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';

/** Internal kinds, for which the owner or the use is shown instead. */
export const MACHINERY = new Set([
  'APIService',
  'ClusterRole',
  'ClusterRoleBinding',
  'ControllerRevision',
  'CSINode',
  'Endpoints',
  'EndpointSlice',
  'FlowSchema',
  'IPAddress',
  'Lease',
  'PriorityLevelConfiguration',
  'ServiceCIDR',
]);

/** Objects that every cluster or namespace has by default, as `Kind/name`. */
const BUILT_IN = new Set([
  'ConfigMap/kube-root-ca.crt',
  'Namespace/default',
  'Namespace/kube-node-lease',
  'Namespace/kube-public',
  'Namespace/kube-system',
  'PriorityClass/system-cluster-critical',
  'PriorityClass/system-node-critical',
  'Service/kubernetes',
  'ServiceAccount/default',
  'StorageClass/standard',
]);

/** Kinds in the order in which the shelf has them; others follow by name. */
const ORDER = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'Job',
  'ReplicaSet',
  'ReplicationController',
  'Service',
  'Ingress',
  'Gateway',
  'HTTPRoute',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'NetworkPolicy',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
];

/** Pods by uid. */
export type Pods = Pick<ReadonlyMap<string, PodRow>, 'get' | 'values'>;

/** The shelf's filter. */
export interface ShelfFilter {
  /** Only this namespace; '' for all. */
  readonly namespace: string;
  /** Whether a namespace is the cluster's own; they are shown only when `system`. */
  readonly isSystem: (namespace: string) => boolean;
  readonly system: boolean;
  /** uid of the selected thing: what it owns is unfolded below it. */
  readonly selected: string;
}

/** A row of the shelf; owned objects are indented by one level. */
export interface ShelfRow {
  readonly uid: string;
  readonly depth: 0 | 1;
}

function rank(kind: string): number {
  const i = ORDER.indexOf(kind);
  return i < 0 ? ORDER.length : i;
}

function byKind(a: ObjectRow, b: ObjectRow): number {
  return rank(a.kind) - rank(b.kind) || (`${a.kind}/${a.name}` < `${b.kind}/${b.name}` ? -1 : 1);
}

/** Returns whether an object has a row of its own on the shelf. */
export function isShelved(o: ObjectRow, f: Omit<ShelfFilter, 'selected'>): boolean {
  if (MACHINERY.has(o.kind) || o.owner !== '') return false;
  const own = o.kind === 'Namespace' ? o.name : o.namespace;
  if (f.namespace !== '' && own !== f.namespace) return false;
  if (f.system) return true;
  return !f.isSystem(o.namespace) && !BUILT_IN.has(`${o.kind}/${o.name}`);
}

/** Returns a thing's chain of controllers. */
export function ownersOf(
  owner: string,
  objects: Readonly<Record<string, ObjectRow>>,
): readonly string[] {
  const chain: string[] = [];
  for (let o = objects[owner]; o && !chain.includes(o.uid); o = objects[o.owner]) chain.push(o.uid);
  return chain;
}

/**
 * Returns the objects that are on no machine, in order: those without an owner and, below the
 * selected one, what it owns (a Deployment's ReplicaSets; those that still have Pods first).
 */
export function shelf(
  objects: Readonly<Record<string, ObjectRow>>,
  pods: Pods,
  f: ShelfFilter,
): readonly ShelfRow[] {
  const all = Object.values(objects);
  const chosen = objects[f.selected]?.uid ?? pods.get(f.selected)?.owner ?? '';
  const open = new Set(ownersOf(chosen, objects));
  const rows: ShelfRow[] = [];
  for (const o of all.filter((x) => isShelved(x, f)).sort(byKind)) {
    rows.push({ uid: o.uid, depth: 0 });
    if (!open.has(o.uid)) continue;
    const owned = all.filter((x) => x.owner === o.uid && !MACHINERY.has(x.kind));
    owned.sort((a, b) => b.wanted - a.wanted || byKind(a, b));
    for (const x of owned) rows.push({ uid: x.uid, depth: 1 });
  }
  return rows;
}

/** Returns the rows from the selected object or its owner on, if fewer rows fit than it takes to reach it. */
export function scrolledTo(
  selected: string,
  rows: readonly ShelfRow[],
  fit: number,
): readonly ShelfRow[] {
  const index = rows.findIndex(({ uid }) => uid === selected);
  if (index < 0 || index < fit) return rows;
  const owner = rows.slice(0, index + 1).findLastIndex(({ depth }) => depth === 0);
  return rows.slice(Math.max(owner, index + 1 - fit));
}

/**
 * Returns the rows to draw while the pointer is over the shelf: those that were there, in their
 * order. Only the selected one unfolds, which moves nothing above it.
 */
export function steadyRows(
  held: readonly ShelfRow[],
  objects: Readonly<Record<string, ObjectRow>>,
  now: { readonly rows: readonly ShelfRow[]; readonly selected: string },
): readonly ShelfRow[] {
  const unfolded = now.rows.filter(
    ({ uid }) => objects[uid]?.owner === now.selected && !held.some((row) => row.uid === uid),
  );
  return held
    .filter(({ uid }) => uid in objects)
    .flatMap((row) => (row.uid === now.selected ? [row, ...unfolded] : row));
}
