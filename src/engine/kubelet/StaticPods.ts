import type { ContainerStatus } from '../api/core/pod/containerFields.ts';
import type { Pod, PodStatus } from '../api/core/pod/fields.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Informer } from '../client/Informer.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { hashHex, hashString } from '../sim/hash.ts';
import { PMap } from '../sim/PMap.ts';
import { rfc3339 } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { StaticPod } from './MachineFacts.ts';
import { imageId } from '../runtime/images/imageName.ts';
import { MANIFEST_FOLDER } from '../api/ClusterCommand.ts';
import type { Disk } from '../runtime/files/Disk.ts';
import { AREA } from '../runtime/files/Disk.ts';
import { MIRROR, SOURCE } from '../api/core/pod/mirror.ts';

const RELIST_US = SECOND;
const FOLDER = AREA.host + MANIFEST_FOLDER;
const NONE: readonly string[] = [];

/** The last observed state of a process. */
interface Seen {
  readonly up: boolean;
  readonly incarnation: number;
  /** Time at which this state was first observed. */
  readonly since: number;
}

/** Returns the ID of the container of a control-plane process. */
export function staticContainerId(name: string, machine: string, incarnation: number): string {
  return hashHex(hashString(`${name}/${machine}/${incarnation}`)).repeat(4);
}

const podsPath = (p: Pod): string => `/api/v1/namespaces/${p.metadata?.namespace}/pods`;

/** Whether a mirror's status shows the state of its process. The node controller also writes Ready. */
function reflects(status: PodStatus | undefined, { up, incarnation }: Seen): boolean {
  const container = status?.containerStatuses?.[0];
  if (status?.phase !== 'Running' || container?.restartCount !== incarnation - 1) return false;
  const ready = status.conditions?.find((c) => c.type === 'Ready')?.status === 'True';
  return container.ready === up && ready === up;
}

interface StaticPodsParts {
  readonly disk: () => Disk;
  readonly list: readonly StaticPod[];
  readonly node: { readonly ip: string; uid(): string | undefined };
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'static', StaticPods> {}
}

/**
 * Static Pods from the kubelet's manifest folder: the machine's control plane. Each gets a
 * read-only mirror Pod in the API, which is recreated when deleted. The containers are the
 * machine's own processes; they are polled every second, as by the PLEG, and not restarted.
 * Models: pkg/kubelet/config/file.go, pkg/kubelet/pod/mirror_client.go
 */
export class StaticPods implements Part {
  readonly state = {
    seen: new PMap<string, Seen>(),
    /** Names of mirror Pods that are being created or deleted. */
    asked: new PMap<string, true>(),
    /** When the folder was read. */
    readAt: 0,
    polling: false,
    /** Pods of the control plane whose manifests were removed. */
    missing: NONE,
    /** The API server's last refusal of a mirror Pod. */
    refusal: null as { readonly at: number; readonly text: string } | null,
  };
  readonly handlers = {
    relist: () => this.#relist(),
    folderChanged: () => this.#folderChanged(),
    asked: (a: Answer<string>) => this.#answered(a),
    told: (_: Answer<unknown>) => undefined,
  };
  readonly #actor: Actor;
  readonly #disk: () => Disk;
  readonly #api: ApiClient;
  readonly #pods: Informer<Pod>;
  readonly #static: readonly StaticPod[];
  readonly #node: { readonly ip: string; uid(): string | undefined };

  constructor(
    actor: Actor,
    api: ApiClient,
    pods: Informer<Pod>,
    { list, node, disk }: StaticPodsParts,
  ) {
    this.#disk = disk;
    this.#actor = actor;
    this.#api = api;
    this.#pods = pods;
    this.#static = list;
    this.#node = node;
  }

  onStart(): void {
    this.state.asked.clear();
    this.state.readAt = this.#actor.now;
    this.state.polling = false;
    if (this.#static.length > 0 || this.#isFolderUsed()) this.#poll();
  }

  #isFolderUsed(): boolean {
    return this.#disk().hasBelow(FOLDER);
  }

  #poll(): void {
    this.state.polling = true;
    this.#actor.after(RELIST_US, 'static.relist', undefined);
  }

  /** The effects of a change belong to its command; later polls are background activity. */
  #folderChanged(): void {
    this.#syncAll();
    this.#actor.sim.because(0, 0);
    if (!this.state.polling) this.#poll();
  }

  #relist(): void {
    this.#poll();
    this.#syncAll();
  }

  #syncAll(): void {
    const isUsed = this.#isFolderUsed();
    const present = isUsed ? this.#static.filter((s) => this.#followManifest(s)) : this.#static;
    for (const s of this.#static) this.#look(s);
    if (!this.#pods.synced) return;
    for (const s of present) this.#sync(s);
  }

  /** Stops a process while its manifest is missing. Returns whether the manifest is there. */
  #followManifest({ pod, process }: StaticPod): boolean {
    const name = pod.metadata!.name!;
    const { sim } = this.#actor;
    const path = `${FOLDER}/${pod.spec!.containers![0]!.name}.yaml`;
    const isPresent = this.#disk().entries.get(path) !== null;
    const { missing } = this.state;
    if (isPresent === missing.includes(name)) {
      this.state.missing = isPresent ? missing.filter((n) => n !== name) : [...missing, name];
      if (isPresent) sim.start(process());
    }
    if (isPresent) return true;
    if (process().up) sim.stop(process(), 'term');
    const mirror = this.#pods.get(`kube-system/${name}`);
    if (mirror && !this.state.asked.has(name)) this.#delete(mirror, name);
    return false;
  }

  /** Records the current state of the process. */
  #look({ pod, process }: StaticPod): void {
    const name = pod.metadata!.name!;
    const { up, incarnation } = process();
    const old = this.state.seen.get(name);
    if (old?.up === up && old.incarnation === incarnation) return;
    this.state.seen.set(name, { up, incarnation, since: this.#actor.now });
  }

  #sync(s: StaticPod): void {
    const name = s.pod.metadata!.name!;
    if (this.state.asked.has(name)) return;
    const mirror = this.#pods.get(`kube-system/${name}`);
    if (!mirror) this.#create(s.pod, hashHex(hashString(name)).repeat(2));
    else if (mirror.metadata?.deletionTimestamp !== undefined) this.#delete(mirror, name);
    else this.#writeStatus(s, mirror, name);
  }

  #answered({ data: name, response: { code, body } }: Answer<string>): void {
    this.state.asked.delete(name);
    const text = (body as { readonly message?: string } | undefined)?.message;
    if (text && code >= 400 && code < 500 && code !== 409 && text !== this.state.refusal?.text)
      this.state.refusal = { at: this.#actor.now, text };
  }

  #create(pod: Pod, hash: string): void {
    const name = pod.metadata!.name!;
    const uid = this.#node.uid();
    if (uid === undefined) return;
    this.state.asked.set(name, true);
    const node = this.#actor.machine;
    const owner = { apiVersion: 'v1', kind: 'Node', name: node, uid, controller: true };
    const annotations = {
      ...pod.metadata?.annotations,
      'kubernetes.io/config.hash': hash,
      [MIRROR]: hash,
      'kubernetes.io/config.seen': rfc3339(this.state.readAt),
      [SOURCE]: 'file',
    };
    const metadata = { ...pod.metadata, annotations, ownerReferences: [owner] };
    this.#api.create(podsPath(pod), { ...pod, metadata }, 'static.asked', name);
  }

  #delete(mirror: Pod, name: string): void {
    this.state.asked.set(name, true);
    const { uid } = mirror.metadata!;
    const options = { gracePeriodSeconds: 0, preconditions: { uid } };
    this.#api.delete(`${podsPath(mirror)}/${name}`, options, 'static.asked', name);
  }

  #writeStatus({ pod }: StaticPod, mirror: Pod, name: string): void {
    const seen = this.state.seen.get(name)!;
    if (reflects(mirror.status, seen)) return;
    const status = this.#statusOf(pod, seen, mirror.status);
    this.state.asked.set(name, true);
    this.#api.patch(`${podsPath(mirror)}/${name}/status`, { status }, 'static.asked', name);
  }

  #statusOf(pod: Pod, seen: Seen, old: PodStatus | undefined): PodStatus {
    const { ip } = this.#node;
    const [container] = pod.spec!.containers!;
    const isReady = seen.up ? 'True' : 'False';
    const since = rfc3339(seen.since);
    const unready = {
      reason: 'ContainersNotReady',
      message: `containers with unready status: [${container!.name}]`,
    };
    const conditions = CONDITIONS.map((type) => {
      const own = type === 'Ready' || type === 'ContainersReady';
      const was = old?.conditions?.find((c) => c.type === type);
      const status = own ? isReady : 'True';
      const lastTransitionTime = was?.status === status ? was.lastTransitionTime : since;
      const why = own && !seen.up ? unready : {};
      return { type, status, lastTransitionTime, observedGeneration: 1, ...why };
    });
    return {
      ...old,
      phase: 'Running',
      observedGeneration: 1,
      conditions,
      hostIP: ip,
      hostIPs: [{ ip }],
      podIP: ip,
      podIPs: [{ ip }],
      startTime: old?.startTime ?? since,
      containerStatuses: [this.#containerStatus(container!, seen, old?.containerStatuses?.[0])],
    } as PodStatus;
  }

  #containerStatus(
    c: { readonly name?: string; readonly image?: string },
    seen: Seen,
    old: ContainerStatus | undefined,
  ): ContainerStatus {
    const at = rfc3339(seen.since);
    const running = old?.state?.running;
    const terminated = {
      exitCode: 137,
      reason: 'Error',
      startedAt: running?.startedAt ?? at,
      finishedAt: at,
    };
    const ended = old?.state?.terminated ?? (seen.incarnation > 1 ? terminated : undefined);
    const restarted = seen.incarnation - 1 !== old?.restartCount;
    const last = seen.up && ended && restarted ? { terminated: ended } : (old?.lastState ?? {});
    const id = staticContainerId(c.name ?? '', this.#actor.machine, seen.incarnation);
    const state = seen.up ? { running: { startedAt: at } } : { terminated };
    return {
      name: c.name,
      image: c.image,
      imageID: imageId(c.image ?? ''),
      containerID: `containerd://${id}`,
      ready: seen.up,
      started: seen.up,
      restartCount: seen.incarnation - 1,
      state: !seen.up && old?.state?.terminated ? old.state : state,
      lastState: last,
    } as ContainerStatus;
  }
}

const CONDITIONS = [
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
] as const;
