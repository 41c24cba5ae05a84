import type { Node } from '../../engine/api/core/node/fields.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { StatusCount } from '../../protocol/overview.ts';
import { CELL, CELL_BYTES } from '../../protocol/overview.ts';
import type { NodeRow, PodRow } from '../../protocol/rows.ts';
import { statusOf, ZONE } from '../rows/nodeRow.ts';
import { podRow, podState } from '../rows/podRow.ts';
import { podWait } from '../rows/podWait.ts';
import type { Internals, Machine, PodSocket, Source } from './Internals.ts';
import type { Change, Stored } from './ObjectSource.ts';
import { fullNameOf, objectKey, StoredObjects } from './StoredObjects.ts';
import { workloadName } from './workloadOf.ts';

/** A node name with its Node, machine and Pods. */
export interface NodeEntry {
  readonly name: string;
  zone: string;
  /** Is true for every Node of a source without machines. */
  isPowered: boolean;
  status: NodeRow['status'];
  schedulable: boolean;
  readonly pods: Stored[];
  /** Numbers of its Pods, at the offsets of `CELL`. */
  readonly counts: number[];
}

const EVENTS_MAX = 60;

function toggle(list: Stored[], o: Stored, sign: 1 | -1): void {
  if (sign > 0) list.push(o);
  else list.splice(list.indexOf(o), 1);
}

function byKey(list: readonly Stored[]): readonly Stored[] {
  return list
    .map((o) => ({ o, key: objectKey(o) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ o }) => o);
}

/** Counts and reverse references over the objects of a source. An update reads only their changes. */
export class ClusterIndex {
  static readonly #known = new WeakMap<Source, ClusterIndex>();
  readonly source: Source;
  readonly internals: Internals | undefined;
  objects: StoredObjects;
  /** Entries of the existing machines in their order, or else of the Nodes. */
  machines: readonly NodeEntry[] = [];
  services = 0;
  readonly statuses = new Map<string, StatusCount>();
  /** STATUS of the Pods that are not running and ready, by full name. */
  readonly unready = new Map<string, string>();
  /** Their number, by Namespace. */
  readonly unreadyIn = new Map<string, number>();
  /** How many of these have completed. */
  readonly completedIn = new Map<string, number>();
  /** Full names of the most recently written Events. */
  recentEvents: string[] = [];
  readonly #nodes = new Map<string, NodeEntry>();
  /** Objects by the uid of an owner. */
  readonly #owned = new Map<string, Stored[]>();
  readonly #catchUp: () => void;
  #changes = 0;

  /** Returns the index of a source, updated to its present state. */
  static of(source: Source): ClusterIndex {
    const index = this.#known.get(source) ?? new ClusterIndex(source);
    this.#known.set(source, index);
    index.#update();
    return index;
  }

  private constructor(source: Source) {
    this.source = source;
    this.internals = source.internals;
    this.objects = new StoredObjects(source);
    this.#catchUp = source.follow((change) => this.#take(change));
  }

  /** Changes with the processes, and with every object but Events and Leases. */
  get version(): string {
    return `${this.#changes} ${this.internals?.processesVersion() ?? 0}`;
  }

  /** Returns the entry for a node name; Pods without a node are under ''. */
  node(name = ''): NodeEntry {
    let entry = this.#nodes.get(name);
    if (!entry) {
      const counts = Array<number>(CELL_BYTES).fill(0);
      entry = {
        name,
        zone: '',
        isPowered: false,
        status: 'Absent',
        schedulable: true,
        pods: [],
        counts,
      };
      this.#nodes.set(name, entry);
    }
    return entry;
  }

  podsOn(node: string): readonly Stored[] {
    return byKey(this.node(node).pods);
  }

  ownedBy(o: Stored): readonly Stored[] {
    return byKey(this.#owned.get(o.metadata?.uid ?? '') ?? []);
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

  /** Returns the ports on which a Pod listens; none without internals. */
  socketsOf(pod: Stored): readonly PodSocket[] {
    return this.internals?.socketsOf(pod as Pod) ?? [];
  }

  podRow(stored: Stored): PodRow {
    const pod = stored as Pod;
    const wait = this.internals?.waitOf(pod) ?? podWait(pod, undefined);
    return podRow(pod, wait, workloadName(this.objects, stored));
  }

  /** Returns a machine's row, or undefined if there is no such machine. */
  nodeRow(name: string): NodeRow | undefined {
    return this.internals?.nodeRow(name, this.objects.get(`Node/${name}`) as Node | undefined);
  }

  #update(): void {
    this.#catchUp();
    this.objects = new StoredObjects(this.source);
    this.recentEvents = this.recentEvents.slice(-EVENTS_MAX);
    for (const entry of this.machines) entry.isPowered = false;
    this.machines = (this.internals?.machines() ?? this.#nodesAsMachines()).map((machine) => {
      const entry = this.node(machine.name);
      entry.zone = machine.zone;
      entry.isPowered = machine.isPowered;
      return entry;
    });
  }

  #nodesAsMachines(): readonly Machine[] {
    return this.objects.list('nodes').map(({ metadata: { name = '', labels } = {} }) => {
      return { name, zone: labels?.[ZONE] ?? '', isPowered: true };
    });
  }

  #take({ resource, old, object }: Change): void {
    if (old) this.#count(resource, old, -1);
    if (object) this.#count(resource, object, 1);
    if (resource !== 'events' && resource !== 'leases') this.#changes++;
  }

  #count(resource: string, o: Stored, sign: 1 | -1): void {
    for (const { uid = '' } of o.metadata?.ownerReferences ?? []) {
      const owned = this.#owned.get(uid) ?? [];
      toggle(owned, o, sign);
      if (owned.length > 0) this.#owned.set(uid, owned);
      else this.#owned.delete(uid);
    }
    if (resource === 'pods') this.#countPod(o as Pod, sign);
    else if (resource === 'services') this.services += sign;
    else if (resource === 'events' && sign > 0) this.recentEvents.push(fullNameOf(o));
    else if (resource === 'nodes') {
      const entry = this.node(o.metadata?.name);
      entry.status = statusOf(sign > 0 ? (o as Node) : undefined);
      entry.schedulable = (o as Node).spec?.unschedulable !== true;
    }
  }

  #countPod(pod: Pod, sign: 1 | -1): void {
    const { status, class: podClass } = podState(pod);
    const node = this.node(pod.spec?.nodeName);
    toggle(node.pods, pod, sign);
    node.counts[CELL[podClass]]! += sign;
    const id = podClass === 'good' ? podClass : status;
    const count = (this.statuses.get(id)?.count ?? 0) + sign;
    this.statuses.set(id, { status, class: podClass, count });
    if (podClass === 'good') return;
    const namespace = pod.metadata?.namespace ?? '';
    this.unreadyIn.set(namespace, (this.unreadyIn.get(namespace) ?? 0) + sign);
    if (podClass === 'finished')
      this.completedIn.set(namespace, (this.completedIn.get(namespace) ?? 0) + sign);
    if (sign < 0) this.unready.delete(fullNameOf(pod));
    else this.unready.set(fullNameOf(pod), status);
  }
}
