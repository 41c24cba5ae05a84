import type { Node } from '../../engine/api/core/node/fields.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Etcd } from '../../engine/etcd/Etcd.ts';
import type { KeyValue } from '../../engine/etcd/EtcdApi.ts';
import { differences } from '../../engine/sim/mapRoots.ts';
import type { PMapRoot } from '../../engine/sim/PMap.ts';
import type { StatusCount } from '../../protocol/overview.ts';
import { CELL, CELL_BYTES } from '../../protocol/overview.ts';
import type { NodeRow, PodRow } from '../../protocol/rows.ts';
import { newestMember } from '../simulated/newestMember.ts';
import { nodeRow, statusOf, ZONE } from '../rows/nodeRow.ts';
import { podRow, podState } from '../rows/podRow.ts';
import { podWait, worksiteOf } from '../rows/podWait.ts';
import type { Stored } from './StoredObjects.ts';
import { StoredObjects } from './StoredObjects.ts';

/** A node name with its Node, machine and Pods. */
export interface NodeEntry {
  readonly name: string;
  /** Index in `Cluster.machines`; -1 without a machine. */
  machine: number;
  zone: string;
  status: NodeRow['status'];
  schedulable: boolean;
  /** Keys of its Pods in etcd. */
  readonly pods: string[];
  /** Numbers of its Pods, at the offsets of `CELL`. */
  readonly counts: number[];
}

const EVENTS_MAX = 60;

function toggle(list: string[], key: string, sign: 1 | -1): void {
  if (sign > 0) list.push(key);
  else list.splice(list.indexOf(key), 1);
}

/**
 * Counts and reverse references over the objects in etcd. An update compares two snapshots of the
 * store, so its cost is proportional to the changes, also after a seek. It is not part of the state.
 */
export class ClusterIndex {
  static readonly #known = new WeakMap<Cluster, ClusterIndex>();
  readonly cluster: Cluster;
  objects: StoredObjects;
  /** Entries of the existing machines, in their order. */
  machines: readonly NodeEntry[] = [];
  services = 0;
  readonly statuses = new Map<string, StatusCount>();
  /** STATUS of the Pods that are not running and ready, by key in etcd. */
  readonly unready = new Map<string, string>();
  /** Their number, by Namespace. */
  readonly unreadyIn = new Map<string, number>();
  /** How many of these have completed. */
  readonly completedIn = new Map<string, number>();
  /** Keys of the most recently written Events. */
  recentEvents: string[] = [];
  readonly #nodes = new Map<string, NodeEntry>();
  /** Keys of objects by the uid of an owner. */
  readonly #owned = new Map<string, string[]>();
  #member: Etcd;
  #snapshot: PMapRoot<string, KeyValue>;
  #changes = 0;

  /** Returns the index of a cluster, updated to its present state. */
  static of(cluster: Cluster): ClusterIndex {
    const index = this.#known.get(cluster) ?? new ClusterIndex(cluster);
    this.#known.set(cluster, index);
    index.#update();
    return index;
  }

  private constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.#member = newestMember(cluster);
    this.objects = new StoredObjects(this.#member);
    this.#snapshot = this.#member.state.kvs.snap();
    this.#member.state.kvs.forEach((kv) => this.#count(kv, 1));
  }

  get version(): string {
    return `${this.#changes} ${this.cluster.sim.lifecycle}`;
  }

  /** Returns the entry for a node name; Pods without a node are under ''. */
  node(name = ''): NodeEntry {
    let entry = this.#nodes.get(name);
    if (!entry) {
      const counts = Array<number>(CELL_BYTES).fill(0);
      entry = {
        name,
        machine: -1,
        zone: '',
        status: 'Absent',
        schedulable: true,
        pods: [],
        counts,
      };
      this.#nodes.set(name, entry);
    }
    return entry;
  }

  isPowered({ machine }: NodeEntry): boolean {
    return this.cluster.kernels[machine]?.up ?? false;
  }

  podsOn(node: string): readonly Stored[] {
    return this.#read(this.node(node).pods);
  }

  ownedBy(o: Stored): readonly Stored[] {
    return this.#read(this.#owned.get(o.metadata?.uid ?? '') ?? []);
  }

  /** Returns the Pods of a workload, including those of its ReplicaSets or Jobs. */
  podsOf(o: Stored): readonly Stored[] {
    return this.ownedBy(o)
      .flatMap((x) => (x.kind === 'Pod' ? [x] : this.ownedBy(x)))
      .filter((x) => x.kind === 'Pod');
  }

  /** Returns whether a Pod is running and ready on a node that reports. */
  isServing(pod: Stored): boolean {
    return (
      podState(pod as Pod).class === 'good' && this.node(pod.spec?.nodeName).status !== 'Unknown'
    );
  }

  podRow(pod: Stored): PodRow {
    const site = worksiteOf(this.cluster, this.node(pod.spec?.nodeName).machine);
    return podRow(pod as Pod, podWait(pod as Pod, site));
  }

  /** Returns a machine's row, or undefined if there is no such machine. */
  nodeRow(name: string): NodeRow | undefined {
    const entry = this.node(name);
    const { machines, kubeadm } = this.cluster;
    const machine = machines[entry.machine];
    const node = this.objects.get(`Node/${name}`) as Node | undefined;
    return machine && nodeRow(machine, node, kubeadm, this.isPowered(entry));
  }

  #read(keys: readonly string[]): readonly Stored[] {
    return keys.toSorted().map((key) => this.objects.at(key)!);
  }

  #update(): void {
    const newest = newestMember(this.cluster);
    // Snapshots of one member share more than those of two.
    if (newest.state.revision !== this.#member.state.revision) this.#member = newest;
    const snapshot = this.#member.state.kvs.snap();
    for (const { old, now } of differences(this.#snapshot, snapshot)) {
      if (old?.value === now?.value) continue;
      if (old) this.#count(old, -1);
      if (now) this.#count(now, 1);
    }
    this.#snapshot = snapshot;
    this.objects = new StoredObjects(this.#member);
    this.recentEvents = this.recentEvents.slice(-EVENTS_MAX);
    this.#updateMachines();
  }

  #updateMachines(): void {
    const { machines, removed } = this.cluster;
    for (const entry of this.machines) entry.machine = -1;
    const present: NodeEntry[] = [];
    machines.forEach(({ name, labels }, i) => {
      if (removed.includes(name)) return;
      const entry = this.node(name);
      entry.machine = i;
      entry.zone = labels[ZONE] ?? '';
      present.push(entry);
    });
    this.machines = present;
  }

  #count({ key, value }: KeyValue, sign: 1 | -1): void {
    const o = value as Stored;
    for (const { uid = '' } of o.metadata?.ownerReferences ?? []) {
      const keys = this.#owned.get(uid) ?? [];
      toggle(keys, key, sign);
      if (keys.length > 0) this.#owned.set(uid, keys);
      else this.#owned.delete(uid);
    }
    const resource = key.slice('/registry/'.length, key.indexOf('/', '/registry/'.length));
    if (resource === 'pods') this.#countPod(key, o as Pod, sign);
    else if (resource === 'services') this.services += sign;
    else if (resource === 'events' && sign > 0) this.recentEvents.push(key);
    else if (resource === 'nodes') {
      const entry = this.node(o.metadata?.name);
      entry.status = statusOf(sign > 0 ? (o as Node) : undefined);
      entry.schedulable = (o as Node).spec?.unschedulable !== true;
    }
    if (!['events', 'leases', 'masterleases'].includes(resource)) this.#changes++;
  }

  #countPod(key: string, pod: Pod, sign: 1 | -1): void {
    const { status, class: podClass } = podState(pod);
    const node = this.node(pod.spec?.nodeName);
    toggle(node.pods, key, sign);
    node.counts[CELL[podClass]]! += sign;
    const id = podClass === 'good' ? podClass : status;
    const count = (this.statuses.get(id)?.count ?? 0) + sign;
    this.statuses.set(id, { status, class: podClass, count });
    if (podClass === 'good') return;
    const namespace = pod.metadata?.namespace ?? '';
    this.unreadyIn.set(namespace, (this.unreadyIn.get(namespace) ?? 0) + sign);
    if (podClass === 'finished')
      this.completedIn.set(namespace, (this.completedIn.get(namespace) ?? 0) + sign);
    if (sign < 0) this.unready.delete(key);
    else this.unready.set(key, status);
  }
}
