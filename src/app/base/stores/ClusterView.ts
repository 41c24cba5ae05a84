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

/** The rows of a cluster by key. Parts that did not change stay the same object. */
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

export const emptyCluster = (): ClusterView => ({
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

export type Rows = Pick<Frame, 'nodes' | 'components' | 'pods' | 'objects' | 'events' | 'gone'>;

/** Returns the fields of a view after a frame's rows, and the changes of its Pods. */
export function patched(old: ClusterView, f: Rows) {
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

/** Returns the view of a cluster's rows. */
export function clusterOfRows(rows: Rows): ClusterView {
  return { ...emptyCluster(), ...patched(emptyCluster(), rows).rows };
}
