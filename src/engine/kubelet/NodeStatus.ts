import { equalJson } from '../go/json/jsonValue.ts';
import type { Node, NodeCondition } from '../api/core/node/fields.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Informer } from '../client/Informer.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { rfc3339 } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MINUTE, MS, SECOND } from '../sim/time.ts';
import { nodeResources } from './allocatable.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { NO_NETWORK } from './networkNotReady.ts';
import { conditionsChanged, nodeConditions } from './nodeConditions.ts';
import type { Reporter } from './Reporter.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import { initialLabels } from './MachineFacts.ts';
import { isExtendedResource } from '../api/core/resourceNames.ts';
import type { KubeletLog } from './kubeletLine.ts';
import { aggregated, reportRuntime, runtimeErrors } from './runtimeHealth.ts';
import type { Configuration } from './start/Configuration.ts';
import { UNREGISTERED } from './start/Configuration.ts';
import { nodeNameOf } from '../api/helpers/nodeIdentity.ts';
import { ADMINISTRATOR } from '../api/kubeconfig/administrator.ts';
import { isKubeletLabel } from '../api/kubeletDefaults.ts';

/** Back-off after a failed registration: doubles from 100 ms to 7 s. */
const REGISTER_US = 100 * MS;
const REGISTER_US_MAX = 7 * SECOND;

/** Interval of the fast status checks right after the kubelet starts. */
const FAST_US = 100 * MS;
const FAST_US_MAX = 2 * MINUTE;

/** Message of a node that is not ready because its CSINode does not exist yet. */
const STARTING = 'CSINode is not yet initialized';

/** The labels that a kubelet rewrites in a Node that exists. Models: updateDefaultLabels */
const REWRITTEN = /kubernetes\.io\/(?:zone|region|instance-type)$/;

/** Maximum number of images in a node's status. */
const IMAGES_MAX = 50;

type Status = NonNullable<Node['status']>;

/** Inputs of the last check that found no change. */
interface Looked {
  /** Versions of the node's object and of the images on disk. */
  readonly node: number;
  readonly images: number;
  readonly memoryPressure: boolean;
  readonly diskPressure: boolean;
  readonly notReady: string | undefined;
  readonly disks: readonly string[];
}

/** A status and its inputs besides the conditions. */
interface Built {
  readonly status: Status;
  readonly settings: MachineFacts['settings'];
  /** Version of the images on disk. */
  readonly images: number;
  readonly old: Pick<Status, 'capacity' | 'allocatable'>;
}

interface NodeStatusParts {
  readonly node: Informer<Node>;
  readonly reporter: Reporter;
  readonly runtime: () => Containerd;
  readonly facts: MachineFacts;
  readonly configuration: Configuration;
  readonly log: KubeletLog;
  readonly disksInUse: () => readonly string[];
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'nodeStatus', NodeStatus> {}
}

/**
 * Registers the Node, and writes its status on every change, otherwise about every 5 minutes.
 * Models: pkg/kubelet/kubelet_node_status.go
 */
export class NodeStatus implements Part {
  readonly state = {
    registered: false,
    startedAt: 0,
    retryUs: REGISTER_US,
    /** When the status was last written, and by how much the next report is shifted. */
    reportedAt: 0,
    shiftUs: 0,
    memoryPressure: false,
    diskPressure: false,
    unschedulable: false,
    /** True after the first check since the start. */
    seen: false,
  };
  readonly handlers = {
    register: () => this.#register(),
    registered: (a: Answer) => this.#registered(a),
    look: () => this.#look(),
    fast: () => this.#fast(),
    relabelled: (_: Answer) => undefined,
    reported: (a: Answer) => this.#reported(a),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #node: Informer<Node>;
  readonly #reporter: Reporter;
  readonly #runtime: () => Containerd;
  readonly #facts: MachineFacts;
  readonly #configuration: Configuration;
  readonly #log: KubeletLog;
  readonly #disksInUse: () => readonly string[];
  /** Derived: the status is unchanged while these inputs are. */
  #looked: Looked | undefined;
  #built: Built | undefined;

  constructor(actor: Actor, api: ApiClient, parts: NodeStatusParts) {
    const { node, reporter, runtime, facts } = parts;
    this.#configuration = parts.configuration;
    this.#log = parts.log;
    this.#disksInUse = parts.disksInUse;
    this.#actor = actor;
    this.#api = api;
    this.#node = node;
    this.#reporter = reporter;
    this.#runtime = runtime;
    this.#facts = facts;
    actor.addPart('nodeStatus', this);
  }

  rebuild(): void {
    this.#looked = undefined;
  }

  onStart(): void {
    const s = this.state;
    this.#looked = undefined;
    s.registered = false;
    s.startedAt = this.#actor.now;
    s.retryUs = REGISTER_US;
    s.reportedAt = 0;
    s.shiftUs = 0;
    s.seen = false;
    s.memoryPressure = false;
    s.diskPressure = false;
    this.#reporter.recordOnNode(this.#name, 'Normal', 'Starting', 'Starting kubelet.');
    const { unmodelled, server } = this.#facts.settings;
    const message = `not modelled: ${unmodelled.join(', ')}`;
    if (unmodelled.length > 0)
      this.#reporter.recordOnNode(this.#name, 'Warning', 'NotModelled', message);
    if (server === '') return;
    const wait = REGISTER_US + this.#actor.prng.int(REGISTER_US);
    this.#actor.after(wait, 'nodeStatus.register', undefined);
  }

  get #name(): string {
    return this.#actor.machine;
  }

  /** Stores the pressure conditions from the eviction manager. */
  setPressure(memory: boolean, disk: boolean): void {
    this.state.memoryPressure = memory;
    this.state.diskPressure = disk;
  }

  #recordEvents(events: readonly string[]): void {
    for (const e of events) {
      const text = `Node ${this.#name} status is now: ${e}`;
      this.#reporter.recordOnNode(this.#name, 'Normal', e, text);
    }
  }

  /** Reduced: a Node with the labels that kubeadm would add is created in one write, as kubeadm's user. */
  #register(): void {
    const body = this.#initialNode();
    const own = this.#api.user;
    const hasRole = !Object.keys(this.#facts.settings.labels).every(isKubeletLabel);
    const user = hasRole && nodeNameOf(own) === this.#name ? ADMINISTRATOR : own;
    const headers = { 'content-type': 'application/json' };
    const request = { method: 'POST', path: '/api/v1/nodes', headers, body, user };
    this.#api.request(request, 'nodeStatus.registered', undefined);
  }

  #registered({ response }: Answer): void {
    const s = this.state;
    if (response.code !== 201 && response.code !== 409) {
      const err = this.#configuration.requestError('Post', '/api/v1/nodes', response);
      if (!this.#isFirstBoot) this.#log({ ...UNREGISTERED, fields: { err, node: this.#name } });
      s.retryUs = Math.min(s.retryUs * 2, REGISTER_US_MAX);
      this.#actor.after(s.retryUs, 'nodeStatus.register', undefined);
      return;
    }
    s.registered = true;
    if (!this.#isFirstBoot) this.#afterRestart(response.code === 409);
    const { prng, sim } = this.#actor;
    // Upstream builds the Node and records its Events again while the cache lacks it. Nodes that
    // boot with the cluster omit these writes.
    if (response.code === 201 && sim.root !== 0) this.#initialNode();
    this.#actor.after(FAST_US, 'nodeStatus.fast', undefined);
    this.#actor.after(prng.jitter(this.#facts.settings.updateUs, 4), 'nodeStatus.look', undefined);
  }

  /** The journal keeps no lines of the first start, which 5,000 nodes would have in common. */
  get #isFirstBoot(): boolean {
    return this.#actor.incarnation === 1 && this.#configuration.state.read === null;
  }

  #afterRestart(exists: boolean): void {
    const [at, fields] = ['kubelet_node_status.go', { node: this.#name }];
    if (exists) this.#log({ at: `${at}:125`, text: 'Node was previously registered', fields });
    this.#log({ at: `${at}:78`, text: 'Successfully registered node', fields });
    const has = this.#node.get(this.#name)?.metadata?.labels;
    const changed = Object.entries(this.#facts.settings.labels).filter(
      ([key, value]) => has && REWRITTEN.test(key) && has[key] !== value,
    );
    if (changed.length === 0) return;
    const patch = { metadata: { labels: Object.fromEntries(changed) } };
    this.#api.patch(`/api/v1/nodes/${this.#name}`, patch, 'nodeStatus.relabelled', undefined);
  }

  #initialNode(): Node {
    const name = this.#name;
    const { labels, taints } = this.#facts.settings;
    const now = rfc3339(this.#actor.now);
    const notReady = this.#runtime().networkReady ? STARTING : `[${NO_NETWORK}, ${STARTING}]`;
    const health = { memoryPressure: false, diskPressure: false, notReady };
    const { conditions, events } = nodeConditions(health, [], now);
    this.#recordEvents(events);
    return {
      metadata: {
        name,
        labels: initialLabels(name, labels),
        annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
      },
      ...(taints.length > 0 ? { spec: { taints } } : {}),
      status: this.#status(conditions, {}),
    };
  }

  #status(conditions: readonly NodeCondition[], { capacity, allocatable }: Status): Status {
    const { settings } = this.#facts;
    const images = this.#runtime().state.images.version;
    const last = this.#built;
    const isSame =
      last?.settings === settings &&
      last.images === images &&
      last.old.capacity === capacity &&
      last.old.allocatable === allocatable;
    if (isSame) return { ...last.status, conditions };
    const old = { capacity, allocatable };
    const status = this.#build(conditions, old);
    this.#built = { status, settings, images, old };
    return status;
  }

  #build(conditions: readonly NodeCondition[], old: Built['old']): Status {
    const { ip } = this.#facts;
    const images = this.#images();
    return {
      ...nodeResources(this.#facts, old),
      conditions,
      addresses: [
        { type: 'InternalIP', address: ip },
        { type: 'Hostname', address: this.#name },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
      nodeInfo: {
        machineID: this.#name,
        systemUUID: this.#name,
        bootID: this.#name,
        kernelVersion: '6.12.0',
        osImage: 'Kubarium',
        containerRuntimeVersion: 'containerd://2.1.4',
        kubeletVersion: this.#facts.settings.version,
        kubeProxyVersion: '',
        operatingSystem: 'linux',
        architecture: 'amd64',
      },
      ...(images.length > 0 ? { images } : {}),
      features: { supplementalGroupsPolicy: true },
      declaredFeatures: [
        'ExtendWebSocketsToKubelet',
        'InPlacePodLevelResourcesVerticalScaling',
        'InPlacePodVerticalScalingInitContainers',
        'RestartAllContainersOnContainerExits',
      ],
    };
  }

  /** Returns the node's images, largest first. */
  #images(): NonNullable<Status['images']> {
    const out: { names: string[]; sizeBytes: number }[] = [];
    this.#runtime().state.images.forEach((sizeBytes, name) =>
      out.push({ names: [name], sizeBytes }),
    );
    const sorted = out.toSorted(
      (a, b) => b.sizeBytes - a.sizeBytes || (a.names[0]! < b.names[0]! ? -1 : 1),
    );
    return sorted.slice(0, IMAGES_MAX);
  }

  /** Makes a node that has just started ready without waiting for the next periodic check. */
  #fast(): void {
    const node = this.#node.get(this.#name);
    if (!node) {
      this.#actor.after(FAST_US, 'nodeStatus.fast', undefined);
      return;
    }
    this.state.unschedulable = node.spec?.unschedulable ?? false;
    const waits = this.#isStarting(node) || !this.#runtime().networkReady;
    if (!waits) this.#update(node, true);
    else if (this.#actor.now - this.state.startedAt < FAST_US_MAX)
      this.#actor.after(FAST_US, 'nodeStatus.fast', undefined);
  }

  /**
   * A node that was not ready may still be so at the first check after a start. That result is
   * recorded as Events but not written to the status.
   * Models: fastNodeStatusUpdate
   */
  #isStarting(node: Node): boolean {
    const s = this.state;
    const old = node.status?.conditions ?? [];
    const ready = old.some((c) => c.type === 'Ready' && c.status === 'True');
    if (ready || s.seen) return false;
    s.seen = true;
    if (old.some((c) => c.status === 'Unknown') && this.#actor.prng.chance(1, 2)) return false;
    const { memoryPressure, diskPressure } = s;
    const health = { memoryPressure, diskPressure, notReady: STARTING };
    this.#recordEvents(nodeConditions(health, old, rfc3339(this.#actor.now)).events);
    return true;
  }

  #look(): void {
    const { updateUs, reportUs } = this.#facts.settings;
    this.#actor.after(this.#actor.prng.jitter(updateUs, 4), 'nodeStatus.look', undefined);
    const s = this.state;
    reportRuntime(this.#runtime(), this.#actor.now, this.#log);
    if (this.#actor.now - s.reportedAt < reportUs + s.shiftUs && this.#isAsLooked()) return;
    const node = this.#node.get(this.#name);
    if (!node) return;
    this.#recordSchedulable(node);
    this.#update(node, false);
  }

  #recordSchedulable(node: Node): void {
    const now = node.spec?.unschedulable ?? false;
    if (now === this.state.unschedulable) return;
    this.state.unschedulable = now;
    this.#recordEvents([now ? 'NodeNotSchedulable' : 'NodeSchedulable']);
  }

  /** Models: tryUpdateNodeStatus */
  #update(node: Node, first: boolean): void {
    const s = this.state;
    const since = this.#actor.now - s.reportedAt;
    const { reportUs } = this.#facts.settings;
    const due = first || since >= reportUs + s.shiftUs;
    const old = node.status?.conditions ?? [];
    const now = rfc3339(this.#actor.now);
    const { memoryPressure, diskPressure } = s;
    const notReady = this.#notReady();
    const health = { memoryPressure, diskPressure, notReady };
    const { conditions, events } = nodeConditions(health, old, now);
    const disks = this.#disksInUse();
    const usual = this.#status(conditions, node.status ?? {});
    const status = disks.length > 0 ? { ...usual, volumesInUse: disks } : usual;
    const changed = conditionsChanged(old, conditions) || differs(node.status ?? {}, status);
    if (!changed && !due) {
      const { images } = this.#runtime().state;
      const versions = { node: this.#node.version, images: images.version };
      this.#looked = { ...versions, memoryPressure, diskPressure, notReady, disks };
      return;
    }
    const shifts = changed || s.reportedAt === 0;
    s.shiftUs = shifts ? this.#actor.prng.int(reportUs) - Math.floor(reportUs / 2) : 0;
    this.#recordEvents(events);
    s.reportedAt = this.#actor.now;
    const path = `/api/v1/nodes/${this.#name}/status`;
    this.#api.strategicPatch(
      path,
      { status: patchOf(node.status ?? {}, status) },
      'nodeStatus.reported',
      undefined,
    );
  }

  #isAsLooked(): boolean {
    const l = this.#looked;
    return (
      l?.node === this.#node.version &&
      l.images === this.#runtime().state.images.version &&
      l.memoryPressure === this.state.memoryPressure &&
      l.diskPressure === this.state.diskPressure &&
      l.disks === this.#disksInUse() &&
      l.notReady === this.#notReady()
    );
  }

  #notReady(): string | undefined {
    return aggregated(runtimeErrors(this.#runtime(), this.#actor.now));
  }

  #reported({ response }: Answer): void {
    if (response.code !== 200) this.state.reportedAt = 0;
  }
}

/** Whether any field that the kubelet writes differs, conditions aside. */
function differs(old: Status, now: Status): boolean {
  const keys = [
    'capacity',
    'allocatable',
    'addresses',
    'nodeInfo',
    'images',
    'volumesInUse',
  ] as const;
  return keys.some((k) => !equalJson(old[k], now[k]));
}

/** Returns the patch for a status. It repeats no capacity that others own, since they may remove it meanwhile. */
function patchOf(old: Status, now: Status): object {
  const capacity = Object.entries(now.capacity!).filter(([name]) => !isExtendedResource(name));
  const gone = Object.keys(old.allocatable ?? {}).filter((name) => !(name in now.allocatable!));
  return {
    ...(old.volumesInUse && { volumesInUse: null }),
    ...now,
    capacity: Object.fromEntries(capacity),
    allocatable: { ...now.allocatable, ...Object.fromEntries(gone.map((name) => [name, null])) },
  };
}
