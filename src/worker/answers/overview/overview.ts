import type { KubeEvent } from '../../../engine/api/core/event/fields.ts';
import { prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Overview, StatusCount, Totals } from '../../../protocol/overview.ts';
import { CELL } from '../../../protocol/overview.ts';
import type { KubeEventRow } from '../../../protocol/rows.ts';
import { controlPlaneRows, otherRows } from '../../simulated/componentRows.ts';
import { eventRow } from '../../rows/eventRow.ts';
import { objectRow } from '../../rows/objectRow.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';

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
    poweredOff: machines.filter((m) => !index.isPowered(m)).length,
    services,
    pods: pods.filter((s) => s.count > 0).sort((a, b) => b.count - a.count),
  };
}

/** Returns the object with a key, and those that the panels read together with it. */
function withNeighbours(index: ClusterIndex, key: string): readonly Stored[] {
  const { objects } = index;
  if (key.startsWith('Node/')) return index.podsOn(key.slice('Node/'.length));
  if (key === 'Namespace/*') return objects.list('namespaces');
  const [, namespace] = /^Service\/(.+)\/\*$/.exec(key) ?? [];
  if (namespace)
    return objects
      .list('services', namespace, SAMPLE_MAX)
      .flatMap((s) => withNeighbours(index, objectKey(s)));
  const o = objects.get(key);
  if (!o && key.startsWith('Pod/')) {
    // A link may name a Pod without its generated suffix.
    const prefix = `${prefixOf('pods', '')}${key.slice('Pod/'.length)}-`;
    return objects.below(prefix, 1).map((kv) => kv.value as Stored);
  }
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
    const [, ...path] = key.split('/');
    const prefix = `${prefixOf('events', path.at(-2) ?? 'default')}${path.at(-1)}.`;
    return index.objects
      .below(prefix)
      .slice(-EVENTS_MAX)
      .map((kv) => kv.key);
  });
  return [...new Set([...about, ...index.recentEvents])].flatMap((key) => {
    const event = index.objects.at(key) as KubeEvent | undefined;
    return event ? [eventRow(key, event)] : [];
  });
}

/** Returns the control plane's machines, and one machine for each mode of kube-proxy in use. */
function standardMachines({ cluster, machines }: ClusterIndex): readonly string[] {
  const byMode = new Map<string, string>();
  for (const { name, machine } of machines) {
    const proxy = cluster.proxies[machine]!;
    if (proxy.up) byMode.set(proxy.proxier.state.mode, name);
  }
  return [...cluster.config.controlPlanes.map((m) => m.name), ...byMode.values()];
}

/**
 * Returns a large cluster's totals, and the rows for some keys: `Pod/default/web`, `Node/worker-1`,
 * `worker-1/kubelet`, `Namespace/*` for all Namespaces, `Service/default/*` for the first Services.
 */
export function overview(cluster: Cluster, keys: readonly string[]): Overview {
  const index = ClusterIndex.of(cluster);
  const found = new Set(keys.flatMap((key) => withNeighbours(index, key)));
  // The loop also visits what it adds, and so reaches the owners of owners.
  for (const o of found) for (const owner of index.objects.ownersOf(o)) found.add(owner);
  const pods = [...found].filter((o) => o.kind === 'Pod').map((pod) => index.podRow(pod));
  const named = keys.map((key) => key.replace(/^Node\//, '').split('/')[0]!);
  const machines = new Set([...standardMachines(index), ...named, ...pods.map((p) => p.node)]);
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
