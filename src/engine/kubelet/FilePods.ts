import { MANIFEST_FOLDER } from '../api/ClusterCommand.ts';
import type { Node } from '../api/core/node/fields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { controlPlaneProgram, isFileMirror, MIRROR, mirrorOf } from '../api/core/pod/mirror.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Informer } from '../client/Informer.ts';
import { keyOfObject } from '../client/Informer.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { rfc3339 } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { KubeletLog } from './kubeletLine.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { readManifests } from './manifestFolder.ts';

/** The interval at which the folder is read while it has an error. Models: fileCheckFrequency */
const CHECK_US = 20 * SECOND;

/** The delay before a failed request for a mirror Pod is repeated. */
const RETRY_US = 10 * SECOND;

const podsPath = (p: Pod): string => `/api/v1/namespaces/${p.metadata?.namespace}/pods`;

interface Parts {
  readonly api: ApiClient;
  readonly pods: Informer<Pod>;
  readonly node: Informer<Node>;
  readonly runtime: () => Containerd;
  readonly facts: MachineFacts;
  readonly log: KubeletLog;
  /** Is called when the Pods of the folder have changed. */
  readonly onChange: () => void;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'filePods', FilePods> {}
}

/**
 * The static Pods of users: reads them from the kubelet's folder, logs the files that hold none, and
 * keeps a mirror Pod for each in the API. They run with or without their mirror.
 * Models: pkg/kubelet/config/file.go, pkg/kubelet/pod/mirror_client.go
 */
export class FilePods implements Part {
  readonly state = {
    pods: [] as readonly Pod[],
    /** `namespace/name` of the mirrors that are being created or deleted. */
    asked: [] as readonly string[],
    isChecking: false,
  };
  readonly handlers = {
    changed: () => this.#read(),
    check: () => {
      this.state.isChecking = false;
      this.#read();
    },
    answered: (a: Answer<string>) => this.#answered(a),
    retry: (key: string) => this.#release(key),
  };
  readonly #actor: Actor;
  readonly #p: Parts;

  constructor(actor: Actor, parts: Parts) {
    this.#actor = actor;
    this.#p = parts;
    actor.addPart('filePods', this);
    const onPod = (pod: Pod): void => void (isFileMirror(pod) && this.#syncMirrors());
    parts.pods.onEvent({ add: onPod, update: (_, pod) => onPod(pod), delete: onPod });
    parts.pods.onSynced(() => this.#syncMirrors());
    parts.node.onEvent({ add: () => this.#syncMirrors() });
  }

  onStart(): void {
    Object.assign(this.state, { pods: [], asked: [], isChecking: false });
    const folder = this.#p.facts.settings.staticPodPath;
    if (folder !== MANIFEST_FOLDER || !this.#p.runtime().files.host.isAsInstalled(folder))
      this.#read();
  }

  #read(): void {
    const { runtime, facts, log, onChange } = this.#p;
    const { host } = runtime().files;
    const path = facts.settings.staticPodPath;
    const manifests = readManifests(host, path, this.#actor.machine);
    const errors = manifests.flatMap((m) => ('error' in m ? m : []));
    for (const { error: err, path: file } of errors)
      log({
        at: 'file.go:186',
        text: 'Could not process manifest file',
        fields: { err, path: file },
      });
    const isMissing = path !== '' && !host.find(path);
    const fields = { err: 'path does not exist, ignoring', path };
    if (isMissing) log({ at: 'file.go:103', text: 'Unable to read config path', fields });
    if ((isMissing || errors.length > 0) && !this.state.isChecking) this.#checkLater();
    const seen = new Map(this.state.pods.map((pod) => [pod.metadata!.uid, pod]));
    // Of two files with the same Pod the later one counts.
    const named = new Map<string, Pod>();
    for (const pod of manifests.flatMap((m) => ('pod' in m ? m.pod : []))) {
      if (controlPlaneProgram(pod)) continue;
      named.set(keyOfObject(pod), seen.get(pod.metadata!.uid) ?? this.#seenNow(pod));
    }
    this.state.pods = [...named.values()];
    onChange();
    this.#syncMirrors();
  }

  /** The checks are background activity. */
  #checkLater(): void {
    const { sim } = this.#actor;
    const { cause, root } = sim;
    this.state.isChecking = true;
    sim.because(0, 0);
    this.#actor.after(CHECK_US, 'filePods.check', undefined);
    sim.because(cause, root);
  }

  #seenNow(pod: Pod): Pod {
    const seen = { 'kubernetes.io/config.seen': rfc3339(this.#actor.now) };
    const annotations = { ...pod.metadata!.annotations, ...seen };
    return { ...pod, metadata: { ...pod.metadata, annotations } };
  }

  /** Creates the missing mirrors, and deletes those that are outdated or marked for deletion. */
  #syncMirrors(): void {
    const { api, pods, node } = this.#p;
    if (!pods.synced) return;
    const owner = node.get(this.#actor.machine);
    for (const pod of this.state.pods) {
      const key = keyOfObject(pod);
      if (owner && !pods.get(key) && this.#ask(key))
        api.create(podsPath(pod), mirrorOf(pod, owner), 'filePods.answered', key);
    }
    for (const mirror of pods.list().filter(isFileMirror)) {
      const { name, uid, annotations, deletionTimestamp } = mirror.metadata!;
      const isCurrent = this.state.pods.some((pod) => pod.metadata!.uid === annotations![MIRROR]);
      const key = keyOfObject(mirror);
      if ((isCurrent && deletionTimestamp === undefined) || !this.#ask(key)) continue;
      const options = { gracePeriodSeconds: 0, preconditions: { uid } };
      api.delete(`${podsPath(mirror)}/${name}`, options, 'filePods.answered', key);
    }
  }

  /** Returns false while another request for a mirror is under way. */
  #ask(key: string): boolean {
    if (this.state.asked.includes(key)) return false;
    this.state.asked = [...this.state.asked, key];
    return true;
  }

  /** After a success it waits a moment, until the cache has the change. */
  #answered({ data: key, response: { code, body } }: Answer<string>): void {
    const isDone = code === 200 || code === 201;
    const err = (body as { readonly message?: string } | undefined)?.message;
    if (!isDone && err && code !== 409)
      this.#p.log({
        at: 'kubelet.go:3501',
        text: 'Failed creating a mirror pod',
        fields: { err, pod: key },
      });
    if (!isDone) this.#actor.sim.because(0, 0);
    this.#actor.after(isDone ? SECOND / 10 : RETRY_US, 'filePods.retry', key);
  }

  #release(key: string): void {
    this.state.asked = this.state.asked.filter((other) => other !== key);
    this.#syncMirrors();
  }
}
