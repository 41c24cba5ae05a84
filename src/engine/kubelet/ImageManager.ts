import type { Container } from '../api/core/pod/containerFields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepsOf, StepTaking } from '../sim/Steps.ts';
import { MS } from '../sim/time.ts';
import type { BackOffEntry } from './BackOff.ts';
import { BackOff } from './BackOff.ts';
import type { CriClient } from './CriClient.ts';
import { fullImageName, imageNameError } from '../runtime/images/imageName.ts';
import type { Reporter } from './Reporter.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import type { CriAnswer, PullCause } from '../runtime/Cri.ts';
import type { WaitingReason } from './status/containerStatuses.ts';
import { hasCredentialsFor } from '../runtime/images/registry.ts';
import type { BuiltImage } from '../api/DockerCall.ts';
import { describedTag, isPulledByNodes } from '../runtime/described/describedImages.ts';
import { standInText } from '../api/core/pod/standIn.ts';

/** A pull that waits or runs. */
interface Pull {
  readonly uid: string;
  readonly pod: Pod;
  readonly name: string;
  readonly image: string;
  readonly asked: number;
  readonly begun: number;
  readonly hasCredentials: boolean;
  readonly then: StepTaking<{ uid: string; failed?: WaitingReason }>;
  readonly data: { readonly uid: string };
}

interface ImageOrder extends Pick<Pull, 'then' | 'data'> {
  /** The contents of the Pod's pull secrets. */
  readonly dockerConfigs: readonly string[];
}

/** What the kubelet last did about an image of a Pod. `cached` and `never` ask no registry. */
export interface PullDecision {
  readonly did: 'pulling' | 'pulled' | 'cached' | 'failed' | 'never';
  readonly cause?: PullCause | 'other';
  /** µs. */
  readonly at: number;
}

/** Immediate result of `ensure`: the image is present, is being pulled, or is unavailable. */
export type Ensured = 'present' | 'pulling' | WaitingReason;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'images', ImageManager> {}
}

/**
 * Ensures that a container's image is on the node. Pulls are serial, as by default.
 * Models: pkg/kubelet/images/image_manager.go
 */
export class ImageManager implements Part {
  readonly state = {
    backOff: new PMap<string, BackOffEntry>(),
    /** Text of the last failed pull, by the back-off's key. */
    failed: new PMap<string, string>(),
    /** By the back-off's key. Only explanations read them. */
    decisions: new PMap<string, PullDecision>(),
    waiting: new PMap<number, Pull>(),
    /** Images that needed credentials. A Pod without them has to pull again. */
    restricted: new PMap<string, true>(),
    seq: 0,
    busy: false,
  };
  readonly handlers = {
    pulled: (a: CriAnswer<Pull>) => this.#pulled(a),
  };
  readonly #actor: Actor;
  readonly #cri: CriClient;
  readonly #reporter: Reporter;
  readonly #runtime: () => Containerd;
  readonly #backOff: BackOff;

  constructor(actor: Actor, cri: CriClient, reporter: Reporter, runtime: () => Containerd) {
    this.#actor = actor;
    this.#cri = cri;
    this.#reporter = reporter;
    this.#runtime = runtime;
    this.#backOff = new BackOff(this.state.backOff);
    actor.addPart('images', this);
  }

  onStart(): void {
    const s = this.state;
    s.backOff.clear();
    s.failed.clear();
    s.waiting.clear();
    s.busy = false;
  }

  /** Returns the back-off of a Pod's failed pulls, µs; 0 for none. */
  heldBack(uid: string): { readonly from: number; readonly until: number } {
    return this.#backOff.longest(`${uid}_`);
  }

  /** Returns the node's image of a name if `docker` has built it. */
  builtImage(name: string): BuiltImage | undefined {
    return this.#runtime().state.builtImages[fullImageName(name)];
  }

  /** Returns the last decision about an image of a Pod, and the end of its back-off, µs. */
  lastPull(uid: string, image: string) {
    const key = `${uid}_${image}`;
    const held = this.state.backOff.get(key);
    return { decision: this.state.decisions.get(key), retryAt: held && held.updatedAt + held.us };
  }

  /** Lets a pull that has failed be tried again at once. */
  endBackOff(uid: string, image: string): void {
    this.state.backOff.delete(`${uid}_${image}`);
  }

  /** Deletes all state of a removed Pod. */
  forget(uid: string): void {
    this.#backOff.forget(`${uid}_`);
    for (const map of [this.state.failed, this.state.decisions]) {
      const keys: string[] = [];
      map.range(`${uid}_`, `${uid}\u0060`, (_, k) => void keys.push(k));
      for (const k of keys) map.delete(k);
    }
  }

  #decide(key: string, did: PullDecision['did'], cause?: PullDecision['cause']): void {
    this.state.decisions.set(key, { did, ...(cause && { cause }), at: this.#actor.now });
  }

  /** After a pull, calls `then` with `data` and a `failed` reason. Models: EnsureImageExists */
  ensure(pod: Pod, c: Container, { dockerConfigs, then, data }: ImageOrder): Ensured {
    const image = c.image ?? '';
    const name = c.name ?? '';
    const wrong = imageNameError(image);
    if (wrong !== undefined) {
      const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${wrong}`;
      this.#reporter.record(pod, {
        type: 'Warning',
        reason: 'InspectFailed',
        message,
        container: name,
      });
      return { reason: 'InvalidImageName', message };
    }
    const policy = c.imagePullPolicy ?? 'IfNotPresent';
    const full = fullImageName(image);
    const hasCredentials =
      dockerConfigs.some((text) => hasCredentialsFor(image, text)) ||
      isPulledByNodes(this.#actor.sim, image, standInText(pod.metadata?.annotations, name));
    const { images, builtImages } = this.#runtime().state;
    const built = builtImages[full];
    const isCached = built !== undefined || images.has(full);
    const mayUse = hasCredentials || built?.isLoaded || !this.state.restricted.has(full);
    const key = `${pod.metadata!.uid}_${image}`;
    if (isCached && mayUse && policy !== 'Always') {
      this.#decide(key, 'cached');
      const text = `Container image "${image}" already present on machine and can be accessed by the pod`;
      this.#reporter.record(pod, {
        type: 'Normal',
        reason: 'Pulled',
        message: text,
        container: name,
      });
      return 'present';
    }
    if (policy === 'Never') {
      this.#decide(key, 'never', isCached ? 'secret' : 'missing');
      const message = `Container image "${image}" is not present with pull policy of Never`;
      this.#reporter.record(pod, {
        type: 'Warning',
        reason: 'ErrImageNeverPull',
        message,
        container: name,
      });
      return { reason: 'ErrImageNeverPull', message };
    }
    return this.#pull(pod, name, image, { hasCredentials, then, data });
  }

  #pull(
    pod: Pod,
    name: string,
    image: string,
    order: Pick<Pull, 'hasCredentials' | 'then' | 'data'>,
  ): Ensured {
    const uid = pod.metadata!.uid!;
    const key = `${uid}_${image}`;
    const { now } = this.#actor;
    if (this.#backOff.sinceUpdate(key, now)) {
      const text = `Back-off pulling image "${image}"`;
      this.#reporter.record(pod, {
        type: 'Normal',
        reason: 'BackOff',
        message: text,
        container: name,
      });
      const before = this.state.failed.get(key);
      const message = before === undefined ? text : `${text}: ${before}`;
      return { reason: 'ImagePullBackOff', message };
    }
    this.state.failed.delete(key);
    this.#decide(key, 'pulling');
    this.#reporter.record(pod, {
      type: 'Normal',
      reason: 'Pulling',
      message: `Pulling image "${image}"`,
      container: name,
    });
    const pull: Pull = { uid, pod, name, image, asked: now, begun: now, ...order };
    this.state.waiting.set(++this.state.seq, pull);
    this.#next();
    return 'pulling';
  }

  #next(): void {
    const s = this.state;
    const first = s.waiting.firstKey();
    if (s.busy || first === undefined) return;
    const pull: Pull = { ...s.waiting.get(first)!, begun: this.#actor.now };
    s.waiting.delete(first);
    s.busy = true;
    const annotations = pull.pod.metadata?.annotations ?? {};
    const { image, uid, hasCredentials } = pull;
    const tag = describedTag(this.#actor.sim, image, standInText(annotations, pull.name));
    this.#cri.ask(
      { call: 'pullImage', image, podUid: uid, annotations, hasCredentials, ...(tag && { tag }) },
      'images.pulled',
      pull,
    );
  }

  #pulled(a: CriAnswer<Pull>): void {
    this.state.busy = false;
    const pull = a.data;
    const { pod, name, image } = pull;
    let failed: WaitingReason | undefined;
    const key = `${pull.uid}_${image}`;
    const cause = a.error === undefined ? undefined : (a.pullCause ?? 'other');
    // The Pod may have been removed meanwhile.
    if (this.state.decisions.has(key)) this.#decide(key, cause ? 'failed' : 'pulled', cause);
    if (a.error === undefined) {
      for (const full of a.privateNames ?? []) this.state.restricted.set(full, true);
      const size = this.#runtime().state.images.get(fullImageName(image)) ?? 0;
      const { now } = this.#actor;
      const text = `Successfully pulled image "${image}" in ${goMs(now - pull.begun)} (${goMs(now - pull.asked)} including waiting). Image size: ${size} bytes.`;
      this.#reporter.record(pod, {
        type: 'Normal',
        reason: 'Pulled',
        message: text,
        container: name,
      });
    } else {
      // cri-client drops the prefix for the code Unknown.
      const prefix = a.errorCode === 'Unknown' ? '' : `rpc error: code = ${a.errorCode} desc = `;
      failed = this.#failedPull(pull, prefix + a.error);
    }
    this.#next();
    this.#actor.call(pull.then, { ...pull.data, failed }, this.#actor.sim.current);
  }

  #failedPull({ uid, pod, name, image }: Pull, error: string): WaitingReason {
    const text = `Failed to pull image "${image}": ${error}`;
    this.#reporter.record(pod, {
      type: 'Warning',
      reason: 'Failed',
      message: text,
      container: name,
    });
    const key = `${uid}_${image}`;
    this.#backOff.next(key, this.#actor.now, this.#actor.now);
    this.state.failed.set(key, `ErrImagePull: ${error}`);
    return { reason: 'ErrImagePull', message: error };
  }
}

/** Formats a duration as Go does, truncated to milliseconds: `908ms`, `1.201s`. */
function goMs(us: number): string {
  const ms = Math.floor(us / MS);
  if (ms < 1000) return `${ms}ms`;
  const s = ms / 1000;
  return s < 60 ? `${s}s` : `${Math.floor(s / 60)}m${Number((s % 60).toFixed(3))}s`;
}
