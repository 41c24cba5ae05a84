import type { Pod } from '../api/core/pod/fields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { BackOffEntry } from './BackOff.ts';
import { BackOff, goSeconds } from './BackOff.ts';
import type { ContainerKiller } from './ContainerKiller.ts';
import type { CriClient } from './CriClient.ts';
import type { HookRunner } from './HookRunner.ts';
import type { ImageManager } from './ImageManager.ts';
import type { MachineFacts } from './MachineFacts.ts';
import type { AnyContainer } from './podSpec.ts';
import { podDesc } from './podSpec.ts';
import type { Fetched, Reference } from './references.ts';
import { dockerConfigOf, envReferences, referenceKey } from './references.ts';
import type { Reporter } from './Reporter.ts';
import type { ServiceVariables } from './ServiceVariables.ts';
import type { CriAnswer } from '../runtime/Cri.ts';
import type { RuntimePod } from '../runtime/RuntimePod.ts';
import { newest } from '../runtime/RuntimePod.ts';
import type { WaitingReason } from './status/containerStatuses.ts';
import type { VolumeManager } from './VolumeManager.ts';
import { containerConfig } from './containerConfig.ts';
import { hashHex, hashValue } from '../sim/hash.ts';
import type { Continuation, StepsOf } from '../sim/Steps.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import { startNote } from '../api/core/pod/startNote.ts';
import { startRisk } from '../runtime/usage/startRisk.ts';

/** A container that is being started. A Pod starts one at a time. */
interface Start {
  /** The message of its failed postStart hook. */
  readonly hookError?: string;
  readonly pod: Pod;
  readonly container: AnyContainer;
  /** Values read from the Pod's runtime state when the sync began. */
  readonly attempt: number;
  readonly podIP: string;
  readonly fetched: Fetched;
  readonly open: number;
  /** How many of its image volumes are on the node. */
  readonly volumeImages?: number;
  readonly id: string;
}

/** Reason why a container was not started; `retryAt` is the end of its back-off. */
export interface StartFailure extends WaitingReason {
  readonly retryAt?: number;
}

/** A sync's request to start a container. */
export interface StartOrder {
  readonly uid: string;
  readonly pod: Pod;
  readonly container: AnyContainer;
  readonly runtime: RuntimePod;
  readonly podIP: string;
  /** The reported restart count; it continues when the runtime has no earlier container. */
  readonly restarts: number;
}

interface Reading {
  readonly uid: string;
  readonly ref: Reference;
}

interface Parts {
  readonly api: ApiClient;
  readonly cri: CriClient;
  readonly reporter: Reporter;
  readonly images: ImageManager;
  readonly volumes: VolumeManager;
  readonly hooks: HookRunner;
  readonly killer: ContainerKiller;
  readonly facts: MachineFacts;
  readonly services: ServiceVariables;
  readonly runtime: () => Containerd;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'starter', ContainerStarter> {}
}

/**
 * Starts a container: back-off, image, environment, create, start, postStart. Calls
 * `workers.started` with {uid, name, failure} at the end.
 * Models: kuberuntime_manager.go doBackOff, kuberuntime_container.go startContainer
 */
export class ContainerStarter implements Part {
  readonly state = {
    starts: new PMap<string, Start>(),
    backOff: new PMap<string, BackOffEntry>(),
  };
  readonly handlers = {
    imaged: (d: { uid: string; failed?: WaitingReason }) => this.#imaged(d.uid, d.failed),
    read: (a: Answer<Reading>) => this.#read(a, (uid) => this.#create(uid)),
    pullSecret: (a: Answer<Reading>) => this.#read(a, (uid) => this.#ensureImage(uid)),
    created: (a: CriAnswer<{ uid: string }>) => this.#created(a),
    started: (a: CriAnswer<{ uid: string }>) => this.#started(a),
    hooked: (d: { uid: string; failed?: string }) => this.#hooked(d.uid, d.failed),
    hookKilled: (d: { uid: string }) => {
      const message = this.state.starts.get(d.uid)?.hookError ?? '';
      this.#end(d.uid, { reason: 'PostStartHookError', message });
    },
  };
  readonly #actor: Actor;
  readonly #p: Parts;
  readonly #backOff: BackOff;

  constructor(actor: Actor, parts: Parts) {
    this.#actor = actor;
    this.#p = parts;
    this.#backOff = new BackOff(this.state.backOff);
    actor.addPart('starter', this);
  }

  onStart(): void {
    this.state.starts.clear();
    this.state.backOff.clear();
  }

  forget(uid: string): void {
    this.state.starts.delete(uid);
    this.#backOff.forget(`${uid}/`);
    this.#p.runtime().processes.reasons.forget(uid);
  }

  /** Lets a container that has crashed start again at once. */
  endBackOff(uid: string, name: string): void {
    this.#backOff.forget(`${uid}/${name}/`);
  }

  /**
   * Returns the longest back-off of a Pod's dead containers, from the end of the run on, µs; 0 for
   * none.
   */
  heldBack(runtime: RuntimePod): { readonly from: number; readonly until: number } {
    let longest = { from: 0, until: 0 };
    for (const c of runtime.containers) {
      if (newest(runtime, c.name) !== c || c.state !== 'exited') continue;
      const us = this.#backOff.get(backOffKey(c.podUid, c.name, c.specImage, c.resources));
      const until = c.finishedAt + us;
      if (us > 0 && until > longest.until) longest = { from: c.finishedAt, until };
    }
    return longest;
  }

  start(order: StartOrder): void {
    const { uid, pod, container, runtime, podIP } = order;
    const name = container.name ?? '';
    const held = this.#backsOff(order);
    const before = newest(runtime, name);
    const attempt = before ? before.attempt + 1 : order.restarts;
    const start: Start = { pod, container, attempt, podIP, fetched: {}, open: 0, id: '' };
    this.state.starts.set(uid, start);
    if (held) {
      this.#end(uid, held);
      return;
    }
    const secrets = pullSecretsOf(pod);
    if (secrets.length === 0) this.#ensureImage(uid);
    else this.#fetch(uid, secrets, 'starter.pullSecret');
  }

  /** Models: getPullSecretsForPod, EnsureImageExists */
  #ensureImage(uid: string): void {
    const { pod, container, fetched, volumeImages = 0 } = this.state.starts.get(uid)!;
    const missing = pullSecretsOf(pod).filter((ref) => !fetched[referenceKey(ref)]);
    if (missing.length > 0 && volumeImages === 0) {
      const text = `Unable to retrieve some image pull secrets (${missing.map((ref) => ref.name).join(', ')}); attempting to pull the image may not succeed.`;
      this.#p.reporter.record(pod, {
        type: 'Warning',
        reason: 'FailedToRetrieveImagePullSecret',
        message: text,
      });
    }
    const dockerConfigs = Object.values(fetched).flatMap(dockerConfigOf);
    const order = { dockerConfigs, then: 'starter.imaged', data: { uid } } as const;
    const ensured = this.#p.images.ensure(pod, imagesOf(container, pod)[volumeImages]!, order);
    if (ensured === 'pulling') return;
    this.#imaged(uid, ensured === 'present' ? undefined : ensured);
  }

  /** Models: doBackOff */
  #backsOff({ uid, pod, container, runtime }: StartOrder): StartFailure | undefined {
    const name = container.name ?? '';
    const dead = runtime.containers.find((c) => c.name === name && c.state === 'exited');
    if (!dead) return undefined;
    const key = backOffKey(uid, name, container.image, container.resources);
    const { now } = this.#actor;
    if (!this.#backOff.since(key, dead.finishedAt, now)) {
      this.#backOff.next(key, dead.finishedAt, now);
      return undefined;
    }
    const text = `Back-off restarting failed container ${name} in pod ${podDesc(pod)}`;
    this.#p.reporter.record(pod, {
      type: 'Warning',
      reason: 'BackOff',
      message: text,
      container: name,
    });
    const us = this.#backOff.get(key);
    return {
      reason: 'CrashLoopBackOff',
      message: `back-off ${goSeconds(us)} restarting failed container=${name} pod=${podDesc(pod)}`,
      retryAt: dead.finishedAt + us,
    };
  }

  #end(uid: string, failure: StartFailure | undefined): void {
    const s = this.state.starts.get(uid);
    if (!s) return;
    this.state.starts.delete(uid);
    const name = s.container.name ?? '';
    this.#actor.call('workers.started', { uid, name, failure }, this.#actor.sim.current);
  }

  /** Records an error as an Event and sets it as the waiting reason. */
  #fail(uid: string, reason: string, message: string, eventText = message): void {
    const s = this.state.starts.get(uid)!;
    const text = `Error: ${eventText}`;
    this.#p.reporter.record(s.pod, {
      type: 'Warning',
      reason: 'Failed',
      message: text,
      container: s.container.name ?? '',
    });
    this.#end(uid, { reason, message });
  }

  #imaged(uid: string, failed: WaitingReason | undefined): void {
    const s = this.state.starts.get(uid);
    if (!s) return;
    if (failed) {
      this.#fail(uid, failed.reason, failed.message, failed.reason);
      return;
    }
    const volumeImages = (s.volumeImages ?? 0) + 1;
    if (volumeImages < imagesOf(s.container, s.pod).length) {
      this.state.starts.set(uid, { ...s, volumeImages });
      this.#ensureImage(uid);
      return;
    }
    const seen = new Set<string>();
    const refs = envReferences(s.container).filter((r) => {
      const fresh = !seen.has(referenceKey(r));
      seen.add(referenceKey(r));
      return fresh;
    });
    if (refs.length === 0) this.#create(uid);
    else this.#fetch(uid, refs, 'starter.read');
  }

  #fetch(uid: string, refs: readonly Reference[], then: Continuation<Answer<Reading>>): void {
    const s = this.state.starts.get(uid)!;
    this.state.starts.set(uid, { ...s, open: refs.length });
    for (const ref of refs) {
      const resource = ref.kind === 'secret' ? 'secrets' : 'configmaps';
      const path = `/api/v1/namespaces/${s.pod.metadata?.namespace}/${resource}/${ref.name}`;
      this.#p.api.get(path, then, { uid, ref } satisfies Reading);
    }
  }

  #read({ response, data }: Answer<Reading>, onLast: (uid: string) => void): void {
    const s = this.state.starts.get(data.uid);
    if (!s) return;
    const found = response.code === 200 ? (response.body as KubeObject) : null;
    const fetched = { ...s.fetched, [referenceKey(data.ref)]: found };
    this.state.starts.set(data.uid, { ...s, fetched, open: s.open - 1 });
    if (s.open === 1) onLast(data.uid);
  }

  #create(uid: string): void {
    const s = this.state.starts.get(uid)!;
    const { facts, services, volumes, cri, images } = this.#p;
    const container = containerConfig(s.container, {
      ...s,
      facts,
      services: services.of(s.pod),
      volumes: volumes.objectsOf(uid),
      builtImage: (name) => images.builtImage(name),
      machine: this.#p.runtime().files,
      now: this.#actor.now,
    });
    if ('error' in container) {
      this.#p.runtime().processes.reasons.attempt(uid, s.container.name ?? '', container);
      this.#fail(uid, 'CreateContainerConfigError', container.error);
    } else cri.ask({ call: 'createContainer', container }, 'starter.created', { uid });
  }

  #created({ data: { uid }, error, id }: CriAnswer<{ uid: string }>): void {
    const s = this.state.starts.get(uid);
    if (!s) return;
    if (error !== undefined || id === undefined) {
      this.#fail(uid, 'CreateContainerError', error ?? '');
      return;
    }
    this.state.starts.set(uid, { ...s, id });
    this.#p.reporter.record(s.pod, {
      type: 'Normal',
      reason: 'Created',
      message: 'Container created',
      container: s.container.name ?? '',
    });
    this.#p.cri.ask({ call: 'startContainer', id }, 'starter.started', { uid });
  }

  #started({ data: { uid }, error }: CriAnswer<{ uid: string }>): void {
    const s = this.state.starts.get(uid);
    if (!s) return;
    if (error !== undefined) {
      this.#fail(uid, 'RunContainerError', error);
      return;
    }
    const name = s.container.name ?? '';
    this.#p.reporter.record(s.pod, {
      type: 'Normal',
      reason: 'Started',
      message: 'Container started',
      container: name,
    });
    const risk = startRisk(this.#actor.sim, s.pod, s.container);
    if (risk) {
      const note = { reason: 'NotModelled', message: startNote(risk), container: name };
      this.#p.reporter.record(s.pod, { type: 'Normal', ...note });
    }
    const hook = s.container.lifecycle?.postStart;
    if (!hook) this.#end(uid, undefined);
    else {
      const failure = 'FailedPostStartHook';
      const order = { pod: s.pod, name, id: s.id, hook, failure, podIP: s.podIP };
      this.#p.hooks.run(order, 'starter.hooked', { uid });
    }
  }

  #hooked(uid: string, failed: string | undefined): void {
    const s = this.state.starts.get(uid);
    if (!s) return;
    if (failed === undefined) {
      this.#end(uid, undefined);
      return;
    }
    const name = s.container.name ?? '';
    this.state.starts.set(uid, { ...s, hookError: failed });
    this.#p.killer.kill(
      {
        uid,
        pod: s.pod,
        id: s.id,
        name,
        message: 'FailedPostStartHook',
        reason: 'postStart',
        graceS: undefined,
      },
      'starter.hookKilled',
    );
  }
}

/** Returns the images that a container needs: those of its volumes, as containers without a name, and its own. */
function imagesOf(c: AnyContainer, { spec }: Pod): readonly AnyContainer[] {
  const ofVolumes = (spec?.volumes ?? []).flatMap(({ name, image }) =>
    image && c.volumeMounts?.some((m) => m.name === name)
      ? { image: image.reference ?? '', imagePullPolicy: image.pullPolicy ?? 'IfNotPresent' }
      : [],
  );
  return [...ofVolumes, c];
}

function pullSecretsOf({ spec }: Pod): readonly Reference[] {
  return (spec?.imagePullSecrets ?? []).flatMap(({ name }) =>
    name ? { kind: 'secret', name, optional: true } : [],
  );
}

/** A container with another image or other resources begins without back-off. Models: GetBackoffKey */
function backOffKey(uid: string, name: string, image = '', resources: object = {}): string {
  const size = Object.keys(resources).length === 0 ? '' : hashHex(hashValue(resources));
  return `${uid}/${name}/${image}${size}`;
}
