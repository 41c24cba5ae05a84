import type { Cluster } from '../../../engine/Cluster.ts';
import type { Highlight, NodeField, NodeState } from '../../../protocol/overview.ts';
import { CELL, CELL_BYTES, NODE_STATES } from '../../../protocol/overview.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { controllerOf, REVISION } from '../../rows/objectRow.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';
import type { NodeEntry } from '../../read/ClusterIndex.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';

/** A highlight as node names; a name occurs once for each mark. */
interface Marks {
  readonly of: Highlight['of'];
  readonly primary: readonly string[];
  readonly secondary: readonly string[];
}

const BYTE_MAX = 255;

const nodesOf = (pods: readonly Stored[]): readonly string[] =>
  pods.flatMap((p) => p.spec?.nodeName ?? []);

function placementOf(cluster: Cluster, pod: Stored): Marks {
  const { namespace, name } = pod.metadata ?? {};
  const { feasible = [], refused = [] } =
    schedulerOf(cluster)?.decision(`${namespace}/${name}`) ?? {};
  const secondary = [...feasible, ...refused.flatMap((r) => r.nodes)];
  return { of: 'placement', primary: nodesOf([pod]), secondary };
}

function marksOf(cluster: Cluster, index: ClusterIndex, key: string): Marks | undefined {
  const o = index.objects.get(key);
  if (!o || o.kind === 'Node') return undefined;
  if (o.kind === 'Pod') return placementOf(cluster, o);
  const own =
    o.kind === 'Namespace' ? index.objects.list('pods', o.metadata?.name) : index.podsOf(o);
  const pods = own.length > 0 ? own : index.objects.selectedBy(o);
  if (pods.length === 0) return undefined;
  const revision = o.metadata?.annotations?.[REVISION];
  const sets = o.kind === 'Deployment' ? index.ownedBy(o) : [];
  const old = new Set(
    sets
      .filter((s) => s.metadata?.annotations?.[REVISION] !== revision)
      .map((s) => s.metadata?.uid),
  );
  const ready = pods.filter((p) => index.isServing(p));
  return {
    of: 'pods',
    primary: nodesOf(ready.filter((p) => !old.has(controllerOf(p)))),
    secondary: nodesOf(ready.filter((p) => old.has(controllerOf(p)))),
  };
}

function stateOf(node: NodeEntry): NodeState {
  if (node.status !== 'Ready') return 'notReady';
  if (!node.isPowered) return 'off';
  return node.schedulable ? 'ready' : 'cordoned';
}

function cellsOf(nodes: readonly NodeEntry[], marks: Marks | undefined): Uint8Array {
  const cells = new Uint8Array(nodes.length * CELL_BYTES);
  const offsets = new Map<string, number>();
  nodes.forEach((node, i) => {
    const at = i * CELL_BYTES;
    if (marks) offsets.set(node.name, at);
    for (let k = 0; k < CELL_BYTES; k++) cells[at + k] = Math.min(node.counts[k]!, BYTE_MAX);
    cells[at + CELL.state] = NODE_STATES.indexOf(stateOf(node));
    if (node.status !== 'Unknown') return;
    cells[at + CELL.unknown] = cells[at + CELL.good]!;
    cells[at + CELL.good] = 0;
  });
  for (const part of ['primary', 'secondary'] as const) {
    for (const name of marks?.[part] ?? []) {
      const at = offsets.get(name);
      if (at !== undefined && cells[at + CELL[part]]! < BYTE_MAX) cells[at + CELL[part]]!++;
    }
  }
  return cells;
}

/** Returns a few bytes for each worker, with the highlight for the object with this key. */
export function nodeField(cluster: Cluster, key: string): NodeField {
  const index = ClusterIndex.of(sourceOf(cluster));
  const workers = index.machines.slice(cluster.config.controlPlanes.length);
  const zones = [...new Set(workers.map((w) => w.zone))].sort();
  const groups = zones.map((zone) => workers.filter((w) => w.zone === zone));
  const nodes = groups.flat();
  const marks = marksOf(cluster, index, key);
  return {
    zones: groups.map((own, i) => ({
      name: zones[i]!,
      nodes: own.length,
      notReady: own.filter((n) => n.status !== 'Ready').length,
      poweredOff: own.filter((n) => !n.isPowered).length,
    })),
    names: nodes.map((n) => n.name).join(' '),
    cells: cellsOf(nodes, marks),
    highlight: marks && {
      of: marks.of,
      primary: marks.primary.length,
      secondary: marks.secondary.length,
    },
  };
}
