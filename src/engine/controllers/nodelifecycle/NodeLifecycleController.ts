import type { Lease } from '../../api/coordination/lease/fields.ts';
import type { Node } from '../../api/core/node/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { MS, SECOND, type SimTime } from '../../sim/time.ts';
import type { Step } from '../common/Controller.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';
import { podConditionOf, withPodCondition } from '../common/podCondition.ts';
import { NOT_READY, UNREACHABLE } from '../common/taints.ts';
import type { GracePeriods, Health, MonitoredNode } from './health.ts';
import { isOverdue, looked, monitoredNode, readyOf, withUnknown } from './health.ts';
import type { TaintChange } from './nodeTaints.ts';
import { changedTaints, hasNoExecute, noExecuteChange, noScheduleChange } from './nodeTaints.ts';
import type { Zone } from './zones.ts';
import { NEW_ZONE, periodOf, waiting, withdrawn, zoneOf, zoneState } from './zones.ts';
import { WorkQueue } from '../../client/WorkQueue.ts';

const MONITOR_US = 5 * SECOND;
/** Interval at which queued nodes are checked. */
const TAINT_US = 100 * MS;

const OS = ['kubernetes.io/os', 'beta.kubernetes.io/os'] as const;
const ARCH = ['kubernetes.io/arch', 'beta.kubernetes.io/arch'] as const;

interface Lifecycle {
  readonly health: PMap<string, Health>;
  /** Nodes that were announced, with their uids. */
  readonly known: PMap<string, string>;
  readonly zones: PMap<string, Zone>;
  /** True when a check of the queued nodes is scheduled. */
  taintTimer: boolean;
}

interface Tainting {
  readonly change: TaintChange;
  readonly removing: boolean;
}

/**
 * Monitors node heartbeats: after 50 s without one a node's conditions become Unknown, its Pods are
 * not Ready, and it gets the taints by which Pods are kept away and evicted, in each zone at a
 * limited rate. Keys: `taint <node>` NoSchedule taints and labels, `lost <node>` a node that was
 * silent for too long, `noexec <node>` and `reach <node>` NoExecute taints, `pod <key>`.
 * Models: pkg/controller/nodelifecycle/node_lifecycle_controller.go
 */
export class NodeLifecycleController extends Controller<Lifecycle, NodeLifecycleController> {
  override readonly handlers = {
    ...this.runner,
    monitor: () => this.#monitor(),
    taints: () => this.#taintWaiting(),
    marked: (s: Step<Node>) => this.#marked(s.key, s.data),
    // A request in stored state can have a single Pod.
    podMarked: (s: Step<Pod | Pod[]>) => this.#podMarked({ ...s, data: [s.data].flat() }),
    change: (s: Step<Tainting>) => this.#change(s),
  };
  readonly #nodes: Informer<Node>;
  readonly #leases: Informer<Lease>;
  readonly #pods: Informer<Pod>;
  /** Has its own workers, so that taints do not wait until all Pods of a lost zone are marked. */
  readonly #lostNodes: WorkQueue;
  /** Derived: the nodes of the last check, which are all registered. */
  #monitored: readonly MonitoredNode[] = [];
  readonly #periods: () => GracePeriods;

  constructor(actor: Actor, api: ApiClient, informers: Informers, periods: () => GracePeriods) {
    super(actor, api, {
      name: 'node-lifecycle-controller',
      account: 'node-controller',
      workers: 8,
      state: {
        health: new PMap(),
        known: new PMap(),
        zones: new PMap(),
        taintTimer: false,
      },
    });
    this.#periods = periods;
    this.#lostNodes = new WorkQueue(actor, `${this.name}Lost`, {
      then: `${this.name}.work`,
      workers: 8,
    });
    this.#nodes = informers.of('v1', 'nodes');
    this.#leases = informers.of('coordination.k8s.io/v1', 'leases');
    this.#pods = informers.of('v1', 'pods');
    const changed = (n: Node): void => this.enqueue(`taint ${nameOf(n)}`);
    this.#nodes.onEvent({ add: changed, update: (_, n) => changed(n) });
    this.#pods.onEvent({
      add: (pod) => this.#bound(pod),
      update: (old, pod) => {
        if (old.spec?.nodeName !== pod.spec?.nodeName) this.#bound(pod);
      },
    });
  }

  override onStart(): void {
    super.onStart();
    this.state.taintTimer = false;
    this.#lostNodes.onStart();
    this.#monitored = [];
  }

  rebuild(): void {
    this.#monitored = [];
  }

  /** Returns the time of the check that will mark a Ready node as lost, if its kubelet stays silent. */
  lostAt(name: string): SimTime | undefined {
    const node = this.#nodes.get(name);
    const old = this.state.health.get(name);
    if (!this.active || !node || !old || readyOf(node)?.status !== 'True') return undefined;
    const checkAfter = (time: SimTime): SimTime =>
      time + MONITOR_US - ((time - old.probedAt) % MONITOR_US);
    const m = monitoredNode(node);
    // The next check may still find a last heartbeat.
    const { probedAt } = looked(old, m, this.#leases.get(m.leaseKey), checkAfter(this.actor.now));
    return checkAfter(probedAt + this.#periods().graceUs);
  }

  /** Returns whether a node has one of this controller's NoExecute taints. */
  isTainted(name: string): boolean {
    const node = this.#nodes.get(name);
    return node !== undefined && monitoredNode(node).isTainted;
  }

  protected override queueOf(key: string): WorkQueue {
    return key.startsWith('lost ') ? this.#lostNodes : this.queue;
  }

  protected begin(): void {
    for (const n of this.#nodes.list()) this.enqueue(`taint ${nameOf(n)}`);
    this.after(0, 'monitor', undefined);
  }

  /** Handles a Pod that was bound to a node that is not Ready. */
  #bound(pod: Pod): void {
    const node = pod.spec?.nodeName;
    if (!this.active || !node) return;
    const ready = this.state.health.get(node)?.ready;
    if (ready === undefined || ready === 'True') return;
    // Upstream's Pod queue has its own workers, so the Pod's current state is used.
    const own = podConditionOf(pod, 'Ready');
    if (own && own.status !== 'False') this.enqueue(`pod ${keyOfObject(pod)}`);
  }

  #monitor(): void {
    if (!this.active) return;
    this.after(MONITOR_US, 'monitor', undefined);
    const nodes = this.#nodes.list();
    this.#monitored = nodes.map((node, i) => {
      const last = this.#monitored[i];
      return last?.node === node ? last : this.#announce(monitoredNode(node));
    });
    this.#forgetRemoved(nodes);
    const counts = new Map<string, { ready: number; unready: number }>();
    for (const m of this.#monitored) {
      let count = counts.get(m.zone);
      if (!count) counts.set(m.zone, (count = { ready: 0, unready: 0 }));
      if (this.#look(m)) count.ready++;
      else count.unready++;
    }
    this.#disruption(nodes, counts);
  }

  /** Registers a node and its zone when they are new. */
  #announce(m: MonitoredNode): MonitoredNode {
    const { known, zones } = this.state;
    if (!zones.has(m.zone)) zones.set(m.zone, NEW_ZONE);
    if (known.has(m.name)) return m;
    known.set(m.name, m.node.metadata?.uid ?? '');
    const text = `Registered Node ${m.name} in Controller`;
    this.#nodeEvent(m.node, 'RegisteredNode', `Node ${m.name} event: ${text}`);
    return m;
  }

  #forgetRemoved(nodes: readonly Node[]): void {
    const { known } = this.state;
    if (known.size === nodes.length) return;
    for (const name of known.keys()) {
      if (this.#nodes.get(name)) continue;
      const text = `Removing Node ${name} from Controller`;
      const metadata = { name, uid: known.get(name)! };
      this.#nodeEvent({ metadata }, 'RemovingNode', `Node ${name} event: ${text}`);
      known.delete(name);
      this.state.health.delete(name);
    }
  }

  #nodeEvent(node: Node, reason: string, message: string): void {
    const { name = '', uid = '' } = node.metadata ?? {};
    this.event(
      { kind: 'Node', apiVersion: 'v1', metadata: { name, uid } },
      'Normal',
      reason,
      message,
    );
  }

  /** Checks one node; returns whether it is Ready. */
  #look(m: MonitoredNode): boolean {
    const { node, name, ready } = m;
    const { now } = this.actor;
    const old = this.state.health.get(name);
    const health = looked(old, m, this.#leases.get(m.leaseKey), now);
    if (health !== old) this.state.health.set(name, health);
    const overdue =
      isOverdue(health, node, now, this.#periods()) && withUnknown(node, now) !== node;
    if (overdue) {
      const { sim } = this.actor;
      sim.blaming(sim.find(`${name}/kubelet`), () => this.enqueue(`lost ${name}`));
      return false;
    }
    if (ready === 'True') this.#reachable(m);
    else if (ready !== undefined) this.#taintBasedEviction(node, ready);
    return ready === 'True';
  }

  #reachable({ name, zone, isTainted }: MonitoredNode): void {
    if (isTainted) this.enqueue(`reach ${name}`);
    this.#setZone(zone, (z) => withdrawn(z, name));
  }

  /** Models: processTaintBaseEviction */
  #taintBasedEviction(node: Node, ready: string): void {
    const [own, opposite] = ready === 'False' ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
    const name = nameOf(node);
    if (hasNoExecute(node, opposite)) this.enqueue(`noexec ${name}`);
    else {
      if (!hasNoExecute(node, own)) this.#setZone(zoneOf(node), (z) => withdrawn(z, name));
      this.#setZone(zoneOf(node), (z) => waiting(z, name));
      this.#armTaints(TAINT_US);
    }
  }

  #setZone(key: string, f: (z: Zone) => Zone): void {
    const old = this.state.zones.get(key) ?? NEW_ZONE;
    const zone = f(old);
    if (zone !== old) this.state.zones.set(key, zone);
  }

  #armTaints(delayUs: number): void {
    if (this.state.taintTimer) return;
    this.state.taintTimer = true;
    this.after(delayUs, 'taints', undefined);
  }

  /** Gives the next waiting node of each zone its NoExecute taint, if the limit allows. */
  #taintWaiting(): void {
    this.state.taintTimer = false;
    if (!this.active) return;
    const { now } = this.actor;
    let next = Infinity;
    for (const key of this.state.zones.keys()) {
      let zone = this.state.zones.get(key)!;
      while (zone.queue.length > 0 && zone.periodUs > 0 && zone.nextAt <= now) {
        this.enqueue(`noexec ${zone.queue[0]!}`);
        zone = { ...zone, queue: zone.queue.slice(1), nextAt: now + zone.periodUs };
      }
      this.state.zones.set(key, zone);
      if (zone.queue.length > 0 && zone.periodUs > 0) next = Math.min(next, zone.nextAt - now);
    }
    if (next < Infinity) this.#armTaints(Math.max(TAINT_US, next));
  }

  /** Models: handleDisruption */
  #disruption(
    nodes: readonly Node[],
    counts: ReadonlyMap<string, { readonly ready: number; readonly unready: number }>,
  ): void {
    const { zones } = this.state;
    for (const key of zones.keys()) if (!counts.has(key)) zones.delete(key);
    const states = new Map([...counts].map(([k, c]) => [k, zoneState(c.ready, c.unready)]));
    const all = [...states.values()].every((s) => s === 'FullDisruption');
    const were = zones.values().every((z) => z.state === 'FullDisruption');
    if (all && were) return;
    const { now } = this.actor;
    if (all) {
      for (const n of nodes) this.enqueue(`reach ${nameOf(n)}`);
    } else if (were) {
      this.state.health.keys().forEach((name) => {
        this.state.health.set(name, { ...this.state.health.get(name)!, probedAt: now });
      });
    }
    for (const key of zones.keys()) {
      const zone = zones.get(key)!;
      const state = all ? 'FullDisruption' : states.get(key)!;
      if (zone.state === state) continue;
      const c = counts.get(key)!;
      const periodUs = all ? 0 : periodOf(state, c.ready + c.unready);
      zones.set(key, { ...zone, state, periodUs });
      if (zone.queue.length > 0) this.#armTaints(TAINT_US);
    }
  }

  protected sync(key: string): void {
    const [what, name] = split(key);
    if (what === 'pod') {
      const pod = this.#pods.get(name);
      if (pod) this.#markNotReady(key, [pod]);
      return;
    }
    const node = this.#nodes.get(name);
    if (!node) return;
    if (what === 'taint') this.#noSchedule(key, node);
    else if (what === 'lost') this.#lost(key, node);
    else if (what === 'reach') {
      const remove = [NOT_READY, UNREACHABLE].map((k) => ({
        key: k,
        effect: 'NoExecute' as const,
      }));
      this.#swap(key, node, { add: [], remove });
    } else {
      const ready = readyOf(node)?.status ?? 'Unknown';
      if (ready !== 'True') this.#swap(key, node, noExecuteChange(ready));
    }
  }

  #noSchedule(key: string, node: Node): void {
    const change = noScheduleChange(node);
    if (change) this.#swap(key, node, change);
    const labels: Record<string, string> = {};
    for (const [primary, secondary] of [OS, ARCH]) {
      const value = node.metadata?.labels?.[primary];
      if (value !== undefined && node.metadata?.labels?.[secondary] !== value) {
        labels[secondary] = value;
      }
    }
    if (Object.keys(labels).length === 0) return;
    this.strategicPatch(key, pathOf(node), { metadata: { labels } }, { tolerate: [404] });
  }

  /** Adds taints, then takes the opposite ones away, on the node as the API has it. */
  #swap(key: string, node: Node, change: TaintChange): void {
    const request = { method: 'GET', path: pathOf(node), query: { resourceVersion: '0' } };
    const data: Tainting = { change, removing: false };
    this.ask(key, request, { then: 'change', data, tolerate: [404] });
  }

  #change({ key, response, data }: Step<Tainting>): void {
    if (response.code === 404) return;
    const node = response.body as Node;
    const { change, removing } = data;
    const part = removing ? { add: [], remove: change.remove } : { add: change.add, remove: [] };
    const taints = changedTaints(node, part, rfc3339(this.actor.now));
    const next: Tainting = { change, removing: true };
    if (!taints) {
      if (!removing) this.#change({ key, response, data: next });
      return;
    }
    const { resourceVersion } = node.metadata ?? {};
    const body = {
      metadata: { resourceVersion },
      spec: { taints: taints.length > 0 ? taints : null },
    };
    const t = removing ? {} : ({ then: 'change', data: next } as const);
    this.strategicPatch(key, pathOf(node), body, t);
  }

  #lost(key: string, node: Node): void {
    const health = this.state.health.get(nameOf(node));
    const { now } = this.actor;
    if (!health || !isOverdue(health, node, now, this.#periods())) return;
    const unknown = withUnknown(node, now);
    if (unknown === node) return;
    const { graceUs } = this.#periods();
    this.actor.sim.trace.onReason?.({ is: 'nodeLost', object: nameOf(node), graceUs });
    this.update(key, `${pathOf(node)}/status`, unknown, { then: 'marked', data: node });
  }

  #marked(key: string, old: Node): void {
    const name = nameOf(old);
    const health = this.state.health.get(name);
    if (health) this.state.health.set(name, { ...health, ready: 'Unknown' });
    this.#taintBasedEviction(old, 'Unknown');
    if (readyOf(old)?.status !== 'True') return;
    this.#nodeEvent(old, 'NodeNotReady', `Node ${name} status is now: NodeNotReady`);
    this.#markNotReady(key, this.#pods.byIndex('node', name));
  }

  /**
   * Updates Pods one after the other, which leaves room for taints within the client's rate limit.
   * Models: pkg/controller/util/node MarkPodsNotReady
   */
  #markNotReady(key: string, pods: readonly Pod[]): void {
    const data = pods.filter((p) => (podConditionOf(p, 'Ready')?.status ?? 'False') !== 'False');
    const [pod] = data;
    if (!pod) return;
    const ready = podConditionOf(pod, 'Ready')!;
    const conditions = withPodCondition(pod, { ...ready, status: 'False' }, this.actor.now);
    const body = { ...pod, status: { ...pod.status, conditions } } as Pod;
    const path = `/api/v1/namespaces/${pod.metadata?.namespace}/pods/${pod.metadata?.name}/status`;
    this.update(key, path, body, { then: 'podMarked', failed: 'podMarked', data, tolerate: [404] });
  }

  #podMarked({ key, response, data: [pod, ...rest] }: Step<readonly Pod[]>): void {
    if (response.code !== 404) this.event(pod!, 'Warning', 'NodeNotReady', 'Node is not ready');
    this.#markNotReady(key, rest);
  }
}

function nameOf(node: Node): string {
  return node.metadata?.name ?? '';
}

function pathOf(node: Node): string {
  return `/api/v1/nodes/${nameOf(node)}`;
}

function split(key: string): readonly [string, string] {
  const at = key.indexOf(' ');
  return [key.slice(0, at), key.slice(at + 1)];
}
