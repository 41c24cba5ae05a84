import { equalJson } from '../go/json/jsonValue.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Volume } from '../api/core/pod/containerFields.ts';
import type { PersistentVolume } from '../api/core/persistentvolume/fields.ts';
import type { PersistentVolumeClaim } from '../api/core/persistentvolumeclaim/fields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { Continuation, StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { Fetched, Reference } from './references.ts';
import { isTokenVolume, referenceKey, volumeReferences } from './references.ts';
import type { Reporter } from './Reporter.ts';
import type { MachineFacts } from './MachineFacts.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import type { Projection } from '../runtime/Cri.ts';
import { isProjected, projectedFiles } from './volumes/projection.ts';
import {
  diskBytes,
  diskClaimKey,
  diskVolumesOf,
  driverOf,
  mediumError,
  persistentVolumeOf,
  storageKey,
} from './volumes/storage.ts';
import type { CriClient } from './CriClient.ts';
import { allContainersOf } from './podSpec.ts';
import { hostPathError, localPathError } from './volumes/hostChecks.ts';
import type { Node } from '../api/core/node/fields.ts';
import { claimOf, hasClaims } from '../api/helpers/podClaims.ts';
import { diskNameOf, kindOfSource } from '../api/helpers/storageKinds.ts';
import type { Informer } from '../client/Informer.ts';
import { NodeExpander } from './volumes/NodeExpander.ts';

/** The mount progress of a Pod's volumes. */
interface Mounting {
  readonly pod: Pod;
  readonly mounted: boolean;
  readonly fetched: Fetched;
  /** References that are still being read. */
  readonly open: number;
  /** Errors so far of each volume that cannot be mounted. */
  readonly failures: number;
  /** Time at which a sync began to wait; -1 when none waits. */
  readonly waitsSince: number;
  /** Time of the last read of its objects. */
  readonly readAt?: number;
  /** Only the attachment of its disks is missing. */
  readonly awaitsDisks?: boolean;
}

interface Reading {
  readonly uid: string;
  readonly ref: Reference;
  /** The claim whose volume is being read. */
  readonly claim?: PersistentVolumeClaim | null;
}

/** Interval at which a waiting sync checks whether the volumes are mounted. */
const POLL_US = 300 * MS;

/** Timeout of that wait. Models: podAttachAndMountTimeout */
const GIVE_UP_US = 123 * SECOND;

/** Back-off between attempts: doubles from 0.5 s to 2 min 2 s. Models: operationexecutor backoff */
const FIRST_US = 500 * MS;
const LONGEST_US = 122 * SECOND;

/** Syncs that follow each other this closely do not read ConfigMaps and Secrets again. */
const FRESH_US = 10 * SECOND;

const NO_DISKS: readonly string[] = [];

interface Parts {
  readonly api: ApiClient;
  readonly node: Informer<Node>;
  readonly cri: CriClient;
  readonly reporter: Reporter;
  readonly facts: MachineFacts;
  readonly runtime: () => Containerd;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'volumes', VolumeManager> {}
}

/**
 * Sets up the volumes of Pods, and updates the files of projected ones at each sync.
 * Models: pkg/kubelet/volumemanager, with configMapAndSecretChangeDetectionStrategy Get
 */
export class VolumeManager implements Part {
  readonly state = { pods: new PMap<string, Mounting>() };
  readonly handlers = {
    read: (a: Answer<Reading>) => this.#read(a),
    volume: (a: Answer<Reading>) => this.#volumeRead(a),
    reread: (a: Answer<Reading>) => this.#reread(a),
    retry: (uid: string) => this.#fetch(uid),
    poll: (uid: string) => this.#poll(uid),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #reporter: Reporter;
  readonly #cri: CriClient;
  readonly #facts: MachineFacts;
  readonly #runtime: () => Containerd;
  readonly #node: Informer<Node>;
  readonly #expander: NodeExpander;
  /** Derived: the result of `inUse` for a version of `pods`. */
  #inUse: { readonly version: number; readonly disks: readonly string[] } | undefined;

  /** Calls `workers.mounted` with {uid, failed} when a wait ends. */
  constructor(actor: Actor, { api, node, cri, reporter, facts, runtime }: Parts) {
    this.#cri = cri;
    this.#facts = facts;
    this.#runtime = runtime;
    this.#actor = actor;
    this.#api = api;
    this.#reporter = reporter;
    this.#node = node;
    actor.addPart('volumes', this);
    this.#expander = new NodeExpander(actor, { api, reporter, onSize: (c) => this.#resize(c) });
  }

  rebuild(): void {
    this.#inUse = undefined;
  }

  onStart(): void {
    this.state.pods.clear();
  }

  /** Whether all volumes of a Pod are mounted; if not, `workers.mounted` is called later. */
  ready(uid: string, pod: Pod): boolean {
    if ((pod.spec?.volumes ?? []).length === 0) return true;
    const old = this.state.pods.get(uid);
    if (old?.mounted) return true;
    const waitsSince = this.#actor.now;
    if (old) this.state.pods.set(uid, { ...old, pod, waitsSince });
    else {
      const fresh = { pod, mounted: false, fetched: {}, open: 0, failures: 0, waitsSince };
      this.state.pods.set(uid, fresh);
      this.#fetch(uid);
    }
    this.#actor.after(POLL_US, 'volumes.poll', uid);
    return false;
  }

  /** Cancels the wait of a terminating Pod. Returns whether it was waiting. */
  cancel(uid: string): boolean {
    const m = this.state.pods.get(uid);
    if (!m || m.waitsSince < 0) return false;
    this.state.pods.set(uid, { ...m, waitsSince: -1 });
    return true;
  }

  forget(uid: string): void {
    this.state.pods.delete(uid);
  }

  /** Returns the objects behind a Pod's volumes. */
  objectsOf(uid: string): Fetched {
    return this.state.pods.get(uid)?.fetched ?? {};
  }

  /** Returns the disks that Pods have mounted or wait for. Models: GetVolumesInUse */
  inUse(): readonly string[] {
    const { pods } = this.state;
    if (this.#inUse?.version !== pods.version) {
      const disks = [...new Set(pods.values().flatMap(disksOf))].sort();
      this.#inUse = { version: pods.version, disks: disks.length > 0 ? disks : NO_DISKS };
    }
    return this.#inUse.disks;
  }

  /** Updates a Pod's projected volumes and the sizes of its disks. Immutable objects are not read again. */
  refresh(uid: string, pod: Pod): void {
    const m = needsRefresh(pod) ? this.state.pods.get(uid) : undefined;
    if (!m?.mounted) return;
    if (!pod.spec!.volumes!.some(followsChanges) && diskVolumesOf(m).length === 0) return;
    const { now, sim } = this.#actor;
    const isEdited = m.pod !== pod && !equalJson(editableOf(m.pod), editableOf(pod));
    if (!isEdited && now - (m.readAt ?? 0) < FRESH_US) return;
    this.state.pods.set(uid, { ...m, pod, readAt: now });
    this.#project(uid);
    // Periodic reads are background activity, and no part of the chain that created the Pod.
    const { cause, root } = sim;
    if (!isEdited) sim.because(cause, 0);
    for (const ref of pod.spec!.volumes!.filter(followsChanges).flatMap(volumeReferences)) {
      const { immutable } = (m.fetched[referenceKey(ref)] ?? {}) as {
        readonly immutable?: boolean;
      };
      if (!immutable) this.#get(pod, ref, 'volumes.reread');
    }
    this.#checkSizes(m);
    sim.because(cause, root);
  }

  #checkSizes(m: Mounting): void {
    for (const v of diskVolumesOf(m))
      if (isUsed(v, m.pod)) this.#expander.check(m.pod, claimOf(m.pod, v)!.name);
  }

  /** Gives all Pods that use a claim the size of its file system. */
  #resize(claim: PersistentVolumeClaim): void {
    for (const old of this.state.pods.values()) {
      for (const v of diskVolumesOf(old)) {
        const { metadata, spec = {} } = persistentVolumeOf(v, old)!;
        if (metadata?.name !== claim.spec?.volumeName) continue;
        const m = withDiskClaim(old, claim);
        this.state.pods.set(m.pod.metadata!.uid!, m);
        const size = { source: storageKey(spec, metadata?.name), sizeBytes: diskBytes(v, m) };
        if (size.sizeBytes > 0) this.#cri.send('containerd.resizeVolume', size);
      }
    }
  }

  /**
   * Mounts a Pod's disks once they are attached, and the node has reported that it uses them, so
   * that they are not detached meanwhile. Models: VerifyControllerAttachedVolume
   */
  #mountDisks(uid: string): void {
    const m = this.state.pods.get(uid);
    if (!m?.awaitsDisks) return;
    const { volumesAttached, volumesInUse } = this.#node.get(this.#actor.machine)?.status ?? {};
    const isReady = (disk: string) =>
      volumesInUse?.includes(disk) && volumesAttached?.some(({ name }) => name === disk);
    if (!disksOf(m).every(isReady)) return;
    this.state.pods.set(uid, { ...m, mounted: true, awaitsDisks: false });
    this.#checkSizes(m);
  }

  #get({ metadata }: Pod, ref: Reference, then: Continuation<Answer<Reading>>): void {
    const path = `/api/v1/namespaces/${metadata?.namespace}/${ref.kind}s/${ref.name}`;
    this.#api.get(path, then, { uid: metadata!.uid!, ref } satisfies Reading);
  }

  /** The files stay as they are when the object is gone or lacks a key. */
  #reread({ response, data: { uid, ref } }: Answer<Reading>): void {
    const old = this.state.pods.get(uid);
    if (!old || (response.code !== 200 && response.code !== 404)) return;
    const found = response.code === 200 ? (response.body as KubeObject) : null;
    const before = old.fetched[referenceKey(ref)];
    if (found?.metadata?.resourceVersion === before?.metadata?.resourceVersion) return;
    const m = { ...old, fetched: { ...old.fetched, [referenceKey(ref)]: found } };
    if (!this.#check(m)) return;
    this.state.pods.set(uid, m);
    this.#project(uid);
  }

  /** Sends the files that have changed to the Pod's containers. */
  #project(uid: string): void {
    const { pod, fetched } = this.state.pods.get(uid)!;
    const runtime = this.#runtime();
    for (const v of pod.spec!.volumes!.filter(followsChanges)) {
      const files = projectedFiles(v, { pod, fetched, facts: this.#facts });
      if (typeof files === 'string') continue;
      for (const { id } of runtime.containersOf(uid)) {
        const mount = runtime.state.specs
          .get(id)
          ?.mounts?.find((m) => m.volume === v.name && !m.subPath);
        if (!mount || equalJson(mount.files, files)) continue;
        const projection: Projection = { id, volume: mount.volume, files };
        this.#cri.send('containerd.project', projection);
      }
    }
  }

  /** Returns whether all volumes can be mounted, and records an event for each that cannot. */
  #check(m: Mounting): boolean {
    const errors = m.pod.spec!.volumes!.flatMap((v) => this.#mountError(v, m) ?? []);
    for (const error of errors)
      this.#reporter.record(m.pod, { type: 'Warning', reason: 'FailedMount', message: error });
    return errors.length === 0;
  }

  #mountError(v: Volume, { pod, fetched }: Mounting): string | undefined {
    if (isTokenVolume(v) || !isUsed(v, pod)) return undefined;
    const unable = `Unable to attach or mount volumes: unmounted volumes=[${v.name}], unattached volumes=[], failed to process volumes=[${v.name}]`;
    if (driverOf(v)) return `${unable}: this cluster has no driver for ${driverOf(v)} volumes`;
    const claimed = claimOf(pod, v);
    if (claimed && !persistentVolumeOf(v, { pod, fetched })) {
      const claim = `${pod.metadata?.namespace}/${claimed.name}`;
      return `${unable}: error processing PVC ${claim}: PVC is not bound`;
    }
    const { metadata, spec } = persistentVolumeOf(v, { pod, fetched }) ?? {};
    if (spec?.volumeMode === 'Block' && isMounted(v, pod))
      return `${unable}: volume ${v.name} has volumeMode Block, but is specified in volumeMounts`;
    const sources = { pod, fetched, facts: this.#facts };
    const { files } = this.#runtime();
    const volume = `volume "${metadata?.name ?? v.name}"`;
    const local = localPathError(v, sources, files);
    if (local) return `MountVolume.NewMounter initialization failed for ${volume} : ${local}`;
    const result = isProjected(v)
      ? projectedFiles(v, sources)
      : (mediumError(v) ?? hostPathError(v, sources, files));
    if (typeof result !== 'string') return undefined;
    return `MountVolume.SetUp failed for ${volume} : ${result}`;
  }

  #fetch(uid: string): void {
    const m = this.state.pods.get(uid);
    if (!m || m.mounted) return;
    const refs = (m.pod.spec?.volumes ?? []).flatMap((v) => referencesOf(v, m.pod));
    const open = refs.filter(
      (r) => r.kind !== 'persistentvolumeclaim' || !m.fetched[referenceKey(r)],
    );
    this.state.pods.set(uid, { ...m, open: open.length, readAt: this.#actor.now });
    for (const ref of open) this.#get(m.pod, ref, 'volumes.read');
    if (open.length === 0) this.#settle(uid);
  }

  #read({ response, data }: Answer<Reading>): void {
    const m = this.state.pods.get(data.uid);
    if (!m) return;
    const found = response.code === 200 ? (response.body as KubeObject) : null;
    if (data.ref.kind === 'persistentvolumeclaim') {
      this.#claimRead(data, found as PersistentVolumeClaim | null);
      return;
    }
    this.#keep(data, found);
  }

  /** Reads the volume of a claim that is bound. */
  #claimRead(data: Reading, claim: PersistentVolumeClaim | null): void {
    const name = claim?.status?.phase === 'Bound' ? claim.spec?.volumeName : undefined;
    if (name === undefined) this.#keep(data, null);
    else this.#api.get(`/api/v1/persistentvolumes/${name}`, 'volumes.volume', { ...data, claim });
  }

  #volumeRead({ response, data }: Answer<Reading>): void {
    const m = this.state.pods.get(data.uid);
    if (!m) return;
    const volume = response.code === 200 ? (response.body as PersistentVolume) : null;
    const driver = driverOf(volume?.spec);
    const kind = kindOfSource(volume?.spec);
    if (kind === 'disk' && data.claim) this.state.pods.set(data.uid, withDiskClaim(m, data.claim));
    if (driver && !kind) {
      const text = `not modelled: persistent volume of ${driver}`;
      this.#reporter.record(m.pod, { type: 'Warning', reason: 'NotModelled', message: text });
    }
    this.#keep(data, volume);
  }

  #keep(data: Reading, found: KubeObject | null): void {
    const m = this.state.pods.get(data.uid);
    if (!m) return;
    const fetched = { ...m.fetched, [referenceKey(data.ref)]: found };
    this.state.pods.set(data.uid, { ...m, fetched, open: m.open - 1 });
    if (m.open === 1) this.#settle(data.uid);
  }

  /** Runs when all references were read. Missing ones are retried later. */
  #settle(uid: string): void {
    const m = this.state.pods.get(uid)!;
    if (this.#check(m)) {
      const progress = disksOf(m).length > 0 ? { awaitsDisks: true } : { mounted: true };
      this.state.pods.set(uid, { ...m, ...progress });
      return;
    }
    this.state.pods.set(uid, { ...m, failures: m.failures + 1 });
    const wait = Math.min(FIRST_US * 2 ** m.failures, LONGEST_US);
    this.#actor.after(wait, 'volumes.retry', uid);
  }

  #poll(uid: string): void {
    this.#mountDisks(uid);
    const m = this.state.pods.get(uid);
    if (!m || m.waitsSince < 0) return;
    const late = this.#actor.now - m.waitsSince >= GIVE_UP_US;
    if (!m.mounted && !late) {
      this.#actor.after(POLL_US, 'volumes.poll', uid);
      return;
    }
    this.state.pods.set(uid, { ...m, waitsSince: -1 });
    this.#actor.call('workers.mounted', { uid, failed: !m.mounted }, this.#actor.sim.current);
  }
}

function referencesOf(v: Volume, pod: Pod): readonly Reference[] {
  const name = claimOf(pod, v)?.name;
  return name ? [{ kind: 'persistentvolumeclaim', name, optional: false }] : volumeReferences(v);
}

function withDiskClaim(m: Mounting, claim: PersistentVolumeClaim): Mounting {
  return { ...m, fetched: { ...m.fetched, [diskClaimKey(claim.metadata?.name)]: claim } };
}

function disksOf(m: Mounting): readonly string[] {
  const used = diskVolumesOf(m).filter((v) => isUsed(v, m.pod));
  return used.map((v) => diskNameOf(persistentVolumeOf(v, m))!);
}

function isMounted({ name }: Volume, pod: Pod): boolean {
  return allContainersOf(pod).some((c) => c.volumeMounts?.some((m) => m.name === name));
}

/** The kubelet does not set up a volume that no container uses. */
function isUsed(v: Volume, pod: Pod): boolean {
  const devices = allContainersOf(pod).flatMap((c) => c.volumeDevices ?? []);
  return isMounted(v, pod) || devices.some(({ name }) => name === v.name);
}

function followsChanges(v: Volume): boolean {
  return !isTokenVolume(v) && isProjected(v);
}

/** Whether a Pod has a volume that `refresh` may update. */
export function needsRefresh(pod: Pod): boolean {
  return pod.spec?.volumes?.some(followsChanges) || hasClaims(pod);
}

function editableOf({ metadata }: Pod): readonly unknown[] {
  return [metadata?.labels, metadata?.annotations, metadata?.generation];
}
