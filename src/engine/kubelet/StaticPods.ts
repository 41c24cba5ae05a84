import { MANIFEST_FOLDER } from '../api/ClusterCommand.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { isInertMirror, MIRROR, mirrorOf, HASH, SOURCE } from '../api/core/pod/mirror.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Informer } from '../client/Informer.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import { parseRfc3339, rfc3339 } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { ControlPlaneManifests } from './controlPlane/manifests.ts';
import { controlPlaneManifests } from './controlPlane/manifests.ts';
import { mirrorStatus, reflects } from './controlPlane/mirrorStatus.ts';
import type { ControlPlaneManifest } from './controlPlane/staticSpec.ts';
import type { SupervisorState } from './controlPlane/Supervisor.ts';
import { Supervisor } from './controlPlane/Supervisor.ts';
import type { OwnNode } from './admission.ts';
import type { KubeletLog } from './kubeletLine.ts';
import type { Manifest } from './manifestFolder.ts';
import { readManifests } from './manifestFolder.ts';
import type { Reporter } from './Reporter.ts';

const RELIST_US = SECOND;

const podsPath = (p: Pod): string => `/api/v1/namespaces/${p.metadata?.namespace}/pods`;

interface StaticPodsParts {
  readonly runtime: () => Containerd;
  readonly reporter: Reporter;
  readonly log: KubeletLog;
  readonly ownNode: () => OwnNode;
  /** The Pods that kubeadm has put into the folder. */
  readonly installed: readonly Pod[];
  /** Returns the kubelet's `staticPodPath`. */
  readonly folder: () => string;
  readonly node: { readonly ip: string; uid(): string | undefined };
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'static', StaticPods> {}
}

/**
 * The static Pods of the control plane. Their manifests are polled every second, a `Supervisor`
 * runs their containers, and each gets a read-only mirror Pod in the API, which is recreated when deleted.
 * Models: pkg/kubelet/config/file.go, pkg/kubelet/pod/mirror_client.go
 */
export class StaticPods implements Part {
  readonly state = {
    ...({ supervised: new PMap(), backOffs: new PMap() } as SupervisorState),
    /** Names of mirror Pods that are being created or deleted. */
    asked: new PMap<string, true>(),
    /** When the folder was read. */
    readAt: 0,
    polling: false,
    /** The API server's last refusal of a mirror Pod. */
    refusal: null as { readonly at: number; readonly text: string } | null,
  };
  readonly handlers = {
    relist: () => this.#relist(),
    folderChanged: () => this.#folderChanged(),
    notModelled: (d: { program: string; feature: string }) => {
      const manifest = this.#manifests().get(d.program);
      if (manifest) this.#supervisor.event(manifest, 'NotModelled', `not modelled: ${d.feature}`);
    },
    asked: (a: Answer<string>) => this.#answered(a),
    told: (_: Answer<unknown>) => undefined,
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #pods: Informer<Pod>;
  readonly #parts: StaticPodsParts;
  readonly #supervisor: Supervisor;
  #installed: ControlPlaneManifests | undefined;

  constructor(actor: Actor, api: ApiClient, pods: Informer<Pod>, parts: StaticPodsParts) {
    this.#actor = actor;
    this.#api = api;
    this.#pods = pods;
    this.#parts = parts;
    this.#supervisor = new Supervisor(actor, this.state, { ...parts, ip: parts.node.ip });
  }

  onStart(): void {
    this.state.asked.clear();
    this.state.backOffs.clear();
    this.state.readAt = this.#actor.now;
    this.state.polling = false;
    if (this.#parts.installed.length > 0 || this.#isFolderUsed()) this.#poll();
  }

  #isFolderUsed(): boolean {
    const folder = this.#parts.folder();
    return folder !== MANIFEST_FOLDER || !this.#parts.runtime().files.host.isAsInstalled(folder);
  }

  #poll(): void {
    this.state.polling = true;
    this.#actor.after(RELIST_US, 'static.relist', undefined);
  }

  /** The effects of a change belong to its command; later polls are background activity. */
  #folderChanged(): void {
    this.#syncAll(false);
    this.#actor.sim.because(0, 0);
    if (!this.state.polling) this.#poll();
  }

  #relist(): void {
    this.#poll();
    this.#syncAll(true);
  }

  #installedManifests(): ControlPlaneManifests {
    return (this.#installed ??= controlPlaneManifests(
      this.#parts.installed.map((pod) => ({ pod })),
    ));
  }

  #manifests(): ControlPlaneManifests {
    if (!this.#isFolderUsed()) return this.#installedManifests();
    return controlPlaneManifests(this.#files().flatMap((file) => ('pod' in file ? file : [])));
  }

  #files(): readonly Manifest[] {
    const { runtime, folder } = this.#parts;
    return readManifests(runtime().files.host, folder(), this.#actor.machine);
  }

  #syncAll(isPoll: boolean): void {
    const { statics } = this.#parts.runtime();
    if (!statics.processOf('containerd')!.up) return;
    if (!statics.isManaged)
      this.#supervisor.adopt(this.#installedManifests(), (m) => this.#startOf(m));
    const manifests = this.#manifests();
    this.#supervisor.sync(manifests, isPoll);
    if (manifests !== this.#installed) this.#supervisor.noteUnreadable(manifests, this.#files());
    if (!this.#pods.synced) return;
    for (const [program, manifest] of manifests) this.#syncMirror(program, manifest);
    if (manifests === this.#installed) return;
    const names = [...manifests.values()].map(({ pod }) => pod.metadata!.name);
    for (const mirror of this.#pods.list().filter(isInertMirror)) {
      if (!names.includes(mirror.metadata!.name)) this.#delete(mirror);
    }
  }

  /** Returns when a process has started that ran before its container was recorded. */
  #startOf({ key }: ControlPlaneManifest): number {
    const status = this.#pods.get(key)?.status?.containerStatuses?.[0];
    return parseRfc3339(status?.state?.running?.startedAt ?? '') ?? this.#actor.now;
  }

  #syncMirror(program: string, { pod, key, hash }: ControlPlaneManifest): void {
    const mirror = this.#pods.get(key);
    if (!mirror) return this.#create(pod, hash);
    const { name = '', deletionTimestamp, annotations } = mirror.metadata!;
    if (deletionTimestamp !== undefined || annotations?.[MIRROR] !== hash)
      return this.#delete(mirror);
    const run = this.#parts.runtime().statics.runOf(program)!;
    const supervision = this.#supervisor.of(program);
    if (this.state.asked.has(name) || reflects(mirror.status, run, supervision)) return undefined;
    const place = { ip: this.#parts.node.ip, now: this.#actor.now };
    const status = mirrorStatus(mirror, run, supervision, place);
    this.state.asked.set(name, true);
    return void this.#api.patch(
      `${podsPath(pod)}/${name}/status`,
      { status },
      'static.asked',
      name,
    );
  }

  #answered({ data: name, response: { code, body } }: Answer<string>): void {
    this.state.asked.delete(name);
    const text = (body as { readonly message?: string } | undefined)?.message;
    if (text && code >= 400 && code < 500 && code !== 409 && text !== this.state.refusal?.text)
      this.state.refusal = { at: this.#actor.now, text };
  }

  #create(pod: Pod, hash: string): void {
    const name = pod.metadata!.name!;
    const uid = this.#parts.node.uid();
    if (uid === undefined || this.state.asked.has(name)) return;
    this.state.asked.set(name, true);
    const annotations = {
      ...pod.metadata?.annotations,
      [HASH]: hash,
      'kubernetes.io/config.seen': rfc3339(this.state.readAt),
      [SOURCE]: 'file',
    };
    const own = { ...pod, metadata: { ...pod.metadata, uid: hash, annotations } };
    const mirror = mirrorOf(own, { metadata: { name: this.#actor.machine, uid } });
    this.#api.create(podsPath(pod), mirror, 'static.asked', name);
  }

  #delete(mirror: Pod): void {
    const { uid, name = '' } = mirror.metadata!;
    if (this.state.asked.has(name)) return;
    this.state.asked.set(name, true);
    const options = { gracePeriodSeconds: 0, preconditions: { uid } };
    this.#api.delete(`${podsPath(mirror)}/${name}`, options, 'static.asked', name);
  }
}
