import type { KubeEvent } from '../../../engine/api/core/event/fields.ts';
import { prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Overview, StatusCount, Totals } from '../../../protocol/overview.ts';
import { CELL } from '../../../protocol/overview.ts';
import type { KubeEventRow } from '../../../protocol/rows.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { controlPlaneRows, otherRows } from '../../simulated/componentRows.ts';
import { eventRow } from '../../rows/eventRow.ts';
import { objectRow } from '../../rows/objectRow.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';

/** Maximum rows of one sort that accompany a requested object. */
const SAMPLE_MAX = 20;

const EVENTS_MAX = 100;

function totalsOf(index: ClusterIndex): Totals {
  const { machines, version, services } = index;
  const lost = machines.reduce(
    (n, m) => n + (m.status === 'Unknown' ? m.counts[CELL.good]! : 0),
    0,
  );
  const pods: StatusCount[] = [...index.statuses.values()].map((s) =>
    s.class === 'good' ? { ...s, count: s.count - lost } : s,
  );
  pods.push({ status: 'Running', class: 'unknown', count: lost });
  return {
    version,
    nodes: machines.length,
    ready: machines.filter((m) => m.status === 'Ready').length,
    poweredOff: machines.filter((m) => !m.isPowered).length,
    services,
    pods: pods.filter((s) => s.count > 0).sort((a, b) => b.count - a.count),
  };
}

/** Returns the object with a key, and those that the panels read together with it. */
function withNeighbours(index: ClusterIndex, key: string): readonly Stored[] {
  const { objects } = index;
  const { kind, namespace, name, fullName } = parseKey(key);
  if (kind === 'Node') return index.podsOn(name);
  if (key === 'Namespace/*') return objects.list('namespaces');
  if (kind === 'Service' && name === '*')
    return objects
      .list('services', namespace, SAMPLE_MAX)
      .flatMap((s) => withNeighbours(index, objectKey(s)));
  const o = objects.get(key);
  // A link may name a Pod without its generated suffix.
  if (!o && kind === 'Pod') return objects.below('pods', `${fullName}-`, 1);
  if (o?.kind !== 'Service') return o ? [o] : [];
  // The Pods that break an endpoint have no owner.
  const bare = objects
    .list('pods', o.metadata?.namespace)
    .filter((p) => !p.metadata?.ownerReferences);
  const slices = index.ownedBy(o).toSorted((a, b) => objectRow(b).ready - objectRow(a).ready);
  return [[o], slices, objects.selectedBy(o), bare].flatMap((list) => list.slice(0, SAMPLE_MAX));
}

function eventsOf(index: ClusterIndex, keys: readonly string[]): readonly KubeEventRow[] {
  const about = keys.flatMap((key) => {
    const { namespace, name } = parseKey(key);
    return index.source.names('events', `${namespace || 'default'}/${name}.`).slice(-EVENTS_MAX);
  });
  return [...new Set([...about, ...index.recentEvents])].flatMap((name) => {
    const event = index.source.entry('events', name)?.object as KubeEvent | undefined;
    return event ? [eventRow(prefixOf('events', '') + name, event)] : [];
  });
}

/** Returns the control plane's machines, and one machine for each mode of kube-proxy in use. */
function standardMachines(cluster: Cluster): readonly string[] {
  const byMode = new Map<string, string>();
  for (const { up, proxier, machine } of cluster.proxies) {
    if (up) byMode.set(proxier.state.mode, machine);
  }
  return [...cluster.config.controlPlanes.map((m) => m.name), ...byMode.values()];
}

/**
 * Returns a large cluster's totals, and the rows for some keys: `Pod/default/web`, `Node/worker-1`,
 * `worker-1/kubelet`, `Namespace/*` for all Namespaces, `Service/default/*` for the first Services.
 */
export function overview(cluster: Cluster, keys: readonly string[]): Overview {
  const index = ClusterIndex.of(sourceOf(cluster));
  const found = new Set(keys.flatMap((key) => withNeighbours(index, key)));
  // The loop also visits what it adds, and so reaches the owners of owners.
  for (const o of found) for (const owner of index.objects.ownersOf(o)) found.add(owner);
  const pods = [...found].filter((o) => o.kind === 'Pod').map((pod) => index.podRow(pod));
  const named = keys.map((key) =>
    key.startsWith('Node/') ? parseKey(key).name : key.split('/')[0]!,
  );
  const machines = new Set([...standardMachines(cluster), ...named, ...pods.map((p) => p.node)]);
  const controlPlane = controlPlaneRows(cluster);
  const actors = cluster.sim.actors.filter((a) => machines.has(a.machine));
  return {
    totals: totalsOf(index),
    components: [
      ...controlPlane,
      ...otherRows(cluster, new Set(controlPlane.map((c) => c.id)), actors),
    ],
    nodes: [...machines].flatMap((name) => index.nodeRow(name) ?? []),
    pods,
    objects: [...found].filter((o) => o.kind !== 'Pod' && o.kind !== 'Node').map(objectRow),
    events: eventsOf(index, keys),
  };
}
