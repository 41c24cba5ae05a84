import type { KubeEvent } from '../engine/api/core/event/fields.ts';
import type { Node } from '../engine/api/core/node/fields.ts';
import type { Pod } from '../engine/api/core/pod/fields.ts';
import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../engine/Cluster.ts';
import type { Etcd } from '../engine/etcd/Etcd.ts';
import type { TraceMarks, TraceRow } from '../engine/sim/Trace.ts';
import type {
  ComponentRow,
  KubeEventRow,
  NodeRow,
  NodeWait,
  ObjectRow,
  PodRow,
  TraceRowView,
} from '../protocol/rows.ts';
import { OwnerChanges } from './read/OwnerChanges.ts';
import type { StoredObjects } from './read/StoredObjects.ts';
import { workloadName } from './read/workloadOf.ts';
import { storedObjects } from './simulated/EtcdSource.ts';
import { newestMember } from './simulated/newestMember.ts';
import { controlPlaneRows, otherRows, symptomsOf } from './simulated/componentRows.ts';
import { eventRow } from './rows/eventRow.ts';
import { nodeRow } from './rows/nodeRow.ts';
import { nodeWaits } from './simulated/nodeWaits.ts';
import { objectRow } from './rows/objectRow.ts';
import { podRow } from './rows/podRow.ts';
import { podWait, worksiteOf } from './rows/podWait.ts';
import { traceRowView } from './rows/traceRowView.ts';

/** Maximum trace rows per frame; the rest is sent with later frames. */
const TRACE_MAX = 400;

/** Maximum background rows among them at a fast pace. */
const FAST_MAX = 100;

/**
 * Backlog above which only the first rows of each chain are sent. The story takes its hops from
 * those, and from later rows only new kinds of hops.
 */
const BEHIND = 2 * TRACE_MAX;
const CHAIN_MAX = 1_500;

/** Maximum number of chains whose rows are counted. */
const CHAINS_MAX = 500;

/** Minimum chain rows in a full frame, and how many chain rows one other row displaces. */
const CHAIN_MIN = 40;
const GIVE_WAY = 10;

/** Returns how many rows of chains a frame has room for beside its other rows. */
function room(out: RowChanges): number {
  const others = [out.components, out.nodes, out.pods, out.objects, out.events];
  const rows = others.reduce((n, list) => n + list.length, 0);
  return Math.max(CHAIN_MIN, TRACE_MAX - GIVE_WAY * rows);
}

const REGISTRY = '/registry/';
const REGISTRY_END = '/registry0';

/** Resources without rows: heartbeats (shown on components and nodes) and API server leases. */
const SILENT = new Set(['leases', 'masterleases']);

/** Reasons of events with which a wait of a Pod begins or ends. */
const TIMED = new Set(['Pulling', 'Pulled', 'Failed', 'BackOff']);

/** Changed rows, and the keys of removed rows. */
export interface RowChanges {
  readonly components: ComponentRow[];
  readonly nodes: NodeRow[];
  readonly pods: PodRow[];
  readonly objects: ObjectRow[];
  readonly events: KubeEventRow[];
  readonly gone: {
    components?: string[];
    nodes?: string[];
    pods?: string[];
    objects?: string[];
    events?: string[];
  };
  trace: readonly TraceRowView[];
  /** Rows of long chains that were left out. */
  omitted?: number;
  large?: true;
}

function none(): RowChanges {
  return { components: [], nodes: [], pods: [], objects: [], events: [], gone: {}, trace: [] };
}

/** Marks a Pod as changed when a kubelet's event concerns its image or back-off. */
function noteTimed(e: KubeEvent | undefined, keys: Set<string>): void {
  const { kind, namespace, name } = e?.involvedObject ?? {};
  if (kind === 'Pod' && TIMED.has(e!.reason ?? '')) keys.add(`/registry/pods/${namespace}/${name}`);
}

function resourceOf(key: string): string {
  return key.slice(REGISTRY.length, key.indexOf('/', REGISTRY.length));
}

/**
 * Reads the cluster and returns the changes since the last call. It follows the store's history by
 * revision, so that its cost is proportional to the changes. It schedules nothing, draws no random
 * number and is not part of the state.
 */
export class Observer {
  /** Includes background messages. */
  traffic = false;
  /** At a fast pace only a few background messages are sent, to show which lines are busy. */
  fast = false;
  readonly #cluster: Cluster;
  readonly #large: boolean;
  #objects: StoredObjects;
  #owners = new OwnerChanges();
  #revision = 0;
  #etcdId: string | undefined;
  /** Modes of the kube-proxies, in order, the progress of kubeadm, and the symptoms. */
  #settings = '';
  #lifecycle = -1;
  #marks: TraceMarks;
  /** Rows sent of each chain, by root. */
  readonly #sent = new Map<number, number>();
  readonly #components = new Map<string, ComponentRow>();
  readonly #nodes = new Map<string, NodeRow>();
  #waits: ReadonlyMap<string, NodeWait> = new Map();
  /** Id of the row that the page has for each key of the store: a uid, or the key of an Event. */
  readonly #ids = new Map<string, string>();
  /** Index of each existing machine. */
  #index = new Map<string, number>();

  /** With `large`, only the control plane and the trace are read. */
  constructor(cluster: Cluster, large = false) {
    this.#large = large;
    this.#cluster = cluster;
    this.#objects = storedObjects(cluster);
    this.#marks = cluster.sim.trace.marks();
  }

  /** Returns all rows, as needed after a start or a seek. */
  base(): RowChanges {
    const out = none();
    this.#components.clear();
    if (this.#large) return this.#controlPlane();
    this.#nodes.clear();
    this.#ids.clear();
    this.#objects = storedObjects(this.#cluster);
    this.#owners = new OwnerChanges();
    this.#lifecycle = -1;
    const { state } = newestMember(this.#cluster);
    this.#revision = state.revision;
    this.#count();
    this.#waits = nodeWaits(this.#cluster);
    state.kvs.range(REGISTRY, REGISTRY_END, (kv) => this.#present(kv.key, kv.value, out));
    this.#podsOfOwners(out);
    this.#machines(out);
    this.#trace(out);
    return out;
  }

  /** Returns the rows that changed since the last call. */
  changes(): RowChanges {
    if (this.#large) return this.#controlPlane();
    const out = none();
    this.#objects = storedObjects(this.#cluster);
    this.#readWaits(out);
    const { state, store } = newestMember(this.#cluster);
    const isOther = state.cluster.id !== (this.#etcdId ?? state.cluster.id);
    this.#etcdId = state.cluster.id;
    // The revisions of another etcd cluster cannot be compared with those that were read.
    if (isOther) this.#revision = 0;
    if (isOther || state.compacted > this.#revision) this.#compare(state, out);
    else if (state.revision > this.#revision) this.#follow(state, store, out);
    this.#podsOfOwners(out);
    this.#machines(out);
    this.#trace(out);
    return out;
  }

  #controlPlane(): RowChanges {
    const out: RowChanges = { ...none(), large: true };
    for (const r of controlPlaneRows(this.#cluster)) this.#component(r, out);
    this.#trace(out);
    return out;
  }

  /** Finds the changes by reading every key: at a fast pace the history is compacted between frames. */
  #compare(state: Etcd['state'], out: RowChanges): void {
    for (const key of this.#ids.keys()) if (!state.kvs.get(key)) this.#absent(key, out);
    state.kvs.range(REGISTRY, REGISTRY_END, ({ key, value, modRevision }) => {
      // The row of a Pod that waits also depends on its kubelet.
      const waits =
        resourceOf(key) === 'pods' &&
        (value as Pod).status?.containerStatuses?.some((c) => !c.ready);
      if (waits || modRevision > this.#revision) this.#present(key, value, out);
    });
    this.#revision = state.revision;
  }

  /** Reads the store's new history, using only the last change of each key. */
  #follow(state: Etcd['state'], store: Etcd['store'], out: RowChanges): void {
    const last = new Map<string, number>();
    const from = store.firstChange(this.#revision + 1);
    const { history } = state;
    const timed = new Set<string>();
    for (let i = from; i < history.end; i++) last.set(history.at(i)!.kv.key, i);
    for (const [key, i] of last) {
      if (!key.startsWith(REGISTRY)) continue;
      const change = history.at(i)!;
      if (change.type === 'PUT') this.#present(key, change.kv.value, out);
      else this.#absent(key, out);
      if (resourceOf(key) === 'events') noteTimed(change.kv.value as KubeEvent | undefined, timed);
    }
    for (const key of timed) {
      const pod = last.has(key) ? undefined : (state.kvs.get(key)?.value as Pod | undefined);
      if (pod) this.#pod(pod, out);
    }
    this.#revision = state.revision;
  }

  #present(key: string, value: unknown, out: RowChanges): void {
    const resource = resourceOf(key);
    if (SILENT.has(resource)) return;
    const uid = (value as KubeObject).metadata?.uid ?? '';
    const id = resource === 'events' ? key : uid;
    // An object that was deleted and created again since the last frame has another uid.
    if (this.#ids.get(key) !== id) this.#absent(key, out);
    this.#ids.set(key, id);
    if (resource === 'pods') this.#pod(value as Pod, out);
    else if (resource === 'events') out.events.push(eventRow(key, value as KubeEvent));
    else if (resource === 'nodes') this.#node((value as Node).metadata?.name ?? '', out);
    else out.objects.push(objectRow(value as KubeObject));
  }

  #pod(pod: Pod, out: RowChanges): void {
    const machine = this.#index.get(pod.spec?.nodeName ?? '');
    const wait = podWait(pod, worksiteOf(this.#cluster, machine));
    out.pods.push(podRow(pod, wait, workloadName(this.#objects, pod)));
  }

  #podsOfOwners(out: RowChanges): void {
    for (const pod of this.#owners.affectedPods(this.#objects.source, out))
      this.#pod(pod as Pod, out);
  }

  #absent(key: string, out: RowChanges): void {
    const id = this.#ids.get(key);
    if (id === undefined) return;
    this.#ids.delete(key);
    const resource = resourceOf(key);
    if (resource === 'nodes') this.#node(key.slice(key.lastIndexOf('/') + 1), out);
    else if (resource === 'pods' || resource === 'events') (out.gone[resource] ??= []).push(id);
    else (out.gone.objects ??= []).push(id);
  }

  /** Timers begin and end without a write to the store. */
  #readWaits(out: RowChanges): void {
    const before = this.#waits;
    this.#waits = nodeWaits(this.#cluster);
    for (const name of new Set([...before.keys(), ...this.#waits.keys()])) this.#node(name, out);
  }

  #node(name: string, out: RowChanges): void {
    const { machines, sim, kubeadm } = this.#cluster;
    const i = this.#index.get(name);
    const machine = i === undefined ? undefined : machines[i];
    if (i === undefined || !machine) return;
    const node = newestMember(this.#cluster).state.kvs.get(`/registry/nodes/${name}`)?.value as
      | Node
      | undefined;
    const powered = sim.find(`${name}/kernel`)?.up ?? false;
    const fresh = { ...nodeRow(machine, node, kubeadm, powered), wait: this.#waits.get(name) };
    if (!changed(this.#nodes.get(name), fresh)) return;
    this.#nodes.set(name, fresh);
    out.nodes.push(fresh);
  }

  /** Collects component and machine rows; for workers only if a process started or stopped. */
  #machines(out: RowChanges): void {
    const { sim } = this.#cluster;
    const rows = controlPlaneRows(this.#cluster);
    const symptoms = symptomsOf(this.#cluster);
    const add = (r: ComponentRow): void =>
      this.#component({ ...r, symptom: symptoms.get(r.id) }, out);
    for (const r of rows) add(r);
    const modes = this.#cluster.proxies
      .map(({ proxier: { state } }) => `${state.mode} ${state.scheduler}`)
      .join();
    const settings = modes + this.#cluster.kubeadm.progress + JSON.stringify([...symptoms]);
    if (sim.lifecycle === this.#lifecycle && settings === this.#settings) return;
    this.#lifecycle = sim.lifecycle;
    this.#settings = settings;
    this.#count();
    const present = new Set(rows.map((r) => r.id));
    for (const r of otherRows(this.#cluster, present, sim.actors, symptoms)) {
      present.add(r.id);
      add(r);
    }
    for (const id of [...this.#components.keys()].filter((x) => !present.has(x))) {
      this.#components.delete(id);
      (out.gone.components ??= []).push(id);
    }
    for (const name of this.#index.keys()) this.#node(name, out);
    this.#podsOfChanged(out);
    for (const name of [...this.#nodes.keys()].filter((x) => !this.#index.has(x))) {
      this.#nodes.delete(name);
      (out.gone.nodes ??= []).push(name);
    }
  }

  /** Refreshes the Pods of a kubelet that started or stopped, since their waits change. */
  #podsOfChanged(out: RowChanges): void {
    const agents = out.components.filter(
      (c) => c.binary === 'kubelet' || c.binary === 'containerd',
    );
    const machines = new Set(agents.map((c) => c.machine));
    if (machines.size === 0) return;
    const included = new Set(out.pods.map((p) => p.uid));
    newestMember(this.#cluster).state.kvs.range('/registry/pods/', '/registry/pods0', (kv) => {
      const pod = kv.value as Pod;
      if (machines.has(pod.spec?.nodeName ?? '') && !included.has(pod.metadata?.uid ?? '')) {
        this.#pod(pod, out);
      }
    });
  }

  #count(): void {
    const { machines, removed } = this.#cluster;
    this.#index = new Map(machines.map((m, i) => [m.name, i]));
    for (const name of removed) this.#index.delete(name);
  }

  #component(r: ComponentRow, out: RowChanges): void {
    if (!changed(this.#components.get(r.id), r)) return;
    this.#components.set(r.id, r);
    out.components.push(r);
  }

  #trace(out: RowChanges): void {
    const { sim } = this.#cluster;
    const now = sim.trace.marks();
    const caused = this.#chains(room(out), now.caused, out);
    const rest = Math.min(TRACE_MAX - caused.length, this.fast ? FAST_MAX : TRACE_MAX);
    const other = this.traffic ? sim.trace.background(this.#marks.background, rest) : [];
    this.#marks = { ...this.#marks, background: now.background };
    out.trace = [...caused, ...other].map((r) => traceRowView(sim, r));
  }

  /** Returns the next rows of chains, in their order. */
  #chains(max: number, end: number, out: RowChanges): readonly TraceRow[] {
    const { trace } = this.#cluster.sim;
    let n = this.#marks.caused;
    const behind = end - n > BEHIND;
    const rows: TraceRow[] = [];
    let omitted = 0;
    for (; n < end && rows.length < max; n++) {
      const row = trace.row(n, false);
      const sent = row ? (this.#sent.get(row.root) ?? 0) : Infinity;
      // The newest row is always sent: at Story pace the clock waits until the page has shown it.
      if (!row || (behind && sent >= CHAIN_MAX && n < end - 1)) {
        omitted++;
        continue;
      }
      this.#sent.set(row.root, sent + 1);
      rows.push(row);
    }
    for (const root of this.#sent.keys()) {
      if (this.#sent.size <= CHAINS_MAX) break;
      this.#sent.delete(root);
    }
    this.#marks = { ...this.#marks, caused: n };
    if (omitted > 0) out.omitted = omitted;
    return rows;
  }
}

/** Returns whether a flat row (its one level of records included) differs. */
function changed(old: object | undefined, fresh: object): boolean {
  if (!old) return true;
  const x = old as Record<string, unknown>;
  const y = fresh as Record<string, unknown>;
  for (const k in y) {
    const was = x[k];
    const is = y[k];
    if (was === is) continue;
    if (typeof is !== 'object' || typeof was !== 'object' || !is || !was) return true;
    if (Array.isArray(is) && (was as unknown[]).length !== is.length) return true;
    if (changed(was, is)) return true;
  }
  return false;
}
