import type { MachineConfig } from '../api/ClusterConfig.ts';
import type { Node } from '../api/core/node/fields.ts';
import { ZONE_LABEL } from '../api/machines.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { ApiServerActor } from '../apiserver/ApiServerActor.ts';
import { newUid } from '../apiserver/strategy/newName.ts';
import type { Watcher } from '../apiserver/Watcher.ts';
import { ApiClient } from '../client/ApiClient.ts';
import type { Cluster } from '../Cluster.ts';
import { cidrSet, pieceAt } from '../controllers/nodeipam/cidrSet.ts';
import { ttlAnnotation } from '../controllers/ttl/TTLController.ts';
import type { Actor } from '../sim/Actor.ts';
import { PLog } from '../sim/PLog.ts';
import { PMap } from '../sim/PMap.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import { MINUTE } from '../sim/time.ts';
import { PodCopier, podTokens, refersTo } from './PodCopier.ts';
import type { Records } from './Records.ts';
import type { Sample } from './Sample.ts';
import { SAMPLE_NODE } from './Sample.ts';
import type { StateField } from './sampleState.ts';
import { stateFields, stateAt, timeOfCopy, timersOf } from './sampleState.ts';
import type { Pattern } from './Stencil.ts';
import { Stencil } from './Stencil.ts';

/** Mean lifetime of a watch, and the interval of a node's status reports. */
const WATCH_US = 7.5 * MINUTE;
const REPORT_US = 5 * MINUTE;

/** Returns the values that differ between machines. */
export function machineTokens({ name, ip, labels }: MachineConfig): readonly string[] {
  return [name, ip, labels[ZONE_LABEL]!];
}

/** Sets a stencil's tokens for a machine. */
export function setMachine(stencil: Stencil, machine: MachineConfig): void {
  const values = machineTokens(machine);
  machineTokens(SAMPLE_NODE).forEach((token, i) => stencil.set(token, values[i]!));
}

type Write = (actors: readonly Actor[]) => void;

/** Copies the sample's worker: Node, Lease, DaemonSet Pods, processes, timers and open watches. */
export class NodeCopier {
  readonly #cluster: Cluster;
  readonly #stencil: Stencil;
  readonly #sample: Sample;
  readonly #podCIDR: string;
  readonly #objects: readonly { resource: string; sample: KubeObject; copy: Pattern<KubeObject> }[];
  readonly #writes: readonly Write[];
  readonly #timers: readonly { event: SimEvent; data: Pattern }[];
  readonly #watchers: readonly Pattern<Watcher>[][];
  readonly #daemons: readonly PodCopier[];

  constructor(sample: Sample, cluster: Cluster) {
    this.#cluster = cluster;
    this.#sample = sample;
    const isOwn = (o: KubeObject): boolean => o.metadata!.name === SAMPLE_NODE.name;
    const node = sample.stored<Node>('nodes', '').find(isOwn)!;
    const lease = sample.stored('leases', 'kube-node-lease').find(isOwn)!;
    const annotations = {
      ...node.metadata!.annotations,
      ...ttlAnnotation(cluster.machines.length),
    };
    const { daemonPods } = sample;
    this.#podCIDR = node.spec!.podCIDR!;
    const uids = [node, lease, ...daemonPods].map((o) => o.metadata!.uid!);
    const stencil = (this.#stencil = new Stencil({
      group: [],
      copy: [
        ...machineTokens(SAMPLE_NODE),
        this.#podCIDR,
        ...uids,
        ...daemonPods.flatMap((p) => podTokens(sample, p)),
      ],
      objects: uids,
    }));
    const objects = {
      nodes: { ...node, metadata: { ...node.metadata, annotations } },
      leases: lease,
    };
    this.#objects = Object.entries(objects).map(([resource, o]) => ({
      resource,
      sample: o,
      copy: stencil.compile(o),
    }));
    this.#daemons = daemonPods.map((pod) => new PodCopier(sample, pod, stencil));
    for (const daemon of this.#daemons) daemon.avoid(sample.stored('pods', 'kube-system'));
    this.#writes = stateFields(sample).flatMap((field) => this.#writeOf(field) ?? []);
    this.#timers = timersOf(sample)
      .filter((e) => !this.#isOfPod(e.data))
      .map((event) => ({ event, data: stencil.compile(event.data) }));
    const watchers = sample.cluster.apiServers.flatMap((s) => s.apiServer.state.watchers.values());
    this.#watchers = sample.actors.map((a) =>
      watchers.filter((w) => w.client === a.id).map((w) => stencil.compile(w)),
    );
  }

  /** Writes the i-th machine of the cluster and returns its Node. */
  copy(i: number, records: Records): Node {
    const { sim, machines, apiServers, fabric, kubelets, runtimes } = this.#cluster;
    const stencil = this.#stencil;
    const actors = this.#cluster.actorsOn(machines[i]!.name);
    setMachine(stencil, machines[i]!);
    stencil.set(this.#podCIDR, pieceAt(cidrSet(fabric.podNetwork), i));
    for (const o of this.#objects) stencil.set(o.sample.metadata!.uid!, newUid(sim.prng));
    const [node] = this.#objects.map(({ resource, sample, copy }) => {
      const stored = records.put(resource, copy.value);
      stencil.setObject(sample, stored);
      return stored;
    });
    for (const write of this.#writes) write(actors);
    actors.forEach((actor, n) => {
      ({ up: actor.mailbox.up, incarnation: actor.mailbox.incarnation } = this.#sample.actors[n]!);
      connect(actor, apiServers[(i + n) % apiServers.length]!, this.#watchers[n]!);
    });
    for (const { event, data } of this.#timers)
      actors[event.to]!.copyStep(timeOfCopy(event, sim), event, data.value);
    const status = kubelets[i]!.nodeStatus.state;
    status.shiftUs = sim.now - status.reportedAt - sim.prng.int(REPORT_US);
    runtimes[i]!.cni.state.lastReserved = '';
    for (const daemon of this.#daemons) daemon.copy(actors, records);
    return node as Node;
  }

  #isOfPod(value: unknown): boolean {
    const sample = this.#sample;
    return [sample.pod, ...sample.daemonPods].some((pod) => refersTo(sample, pod, value));
  }

  /** Returns the function that copies a field, without the entries of Pods. */
  #writeOf(field: StateField): Write | undefined {
    const { name, value } = field;
    if (value instanceof PLog) throw new Error(`${field.part}.${name}: a log cannot be copied`);
    if (!(value instanceof PMap)) {
      const fresh = stateAt(this.#cluster.actorsOn(this.#cluster.machines.at(-1)!.name), field)[
        name
      ];
      const pattern = this.#stencil.compile(value);
      return fresh === value
        ? undefined
        : (actors) => void (stateAt(actors, field)[name] = pattern.value);
    }
    const map = value as PMap<string, unknown>;
    const own = map.keys().filter((key) => !this.#isOfPod(key));
    if (own.length === 0) return undefined;
    const entries = this.#stencil.compile(own.map((key) => [key, map.get(key)] as const));
    const isConstant = entries.level === 0 && own.length === map.size;
    return (actors) => {
      const copy = stateAt(actors, field)[name] as PMap<string, unknown>;
      if (isConstant) copy.load(map.snap());
      else for (const [key, v] of entries.value) copy.set(key, v);
    };
  }
}

/** Opens the watches of a copied process at an API server. */
function connect(
  actor: Actor,
  server: ApiServerActor,
  watchers: readonly Pattern<Watcher>[],
): void {
  const api = actor.parts.get('api');
  if (!actor.up || !(api instanceof ApiClient)) return;
  api.state.server = server.id;
  const { state } = server.apiServer;
  for (const { value } of watchers) {
    api.state.waiting.change(value.call, (w) => ({ ...w, server: server.id }));
    state.watchers.set(++state.watcherSeq, { ...value, client: actor.id, after: 0 });
    server.after(actor.prng.int(WATCH_US), 'apiserver.expire', state.watcherSeq);
  }
}
