import type { Pod } from '../api/core/pod/fields.ts';
import { nameSuffix, newUid } from '../apiserver/strategy/newName.ts';
import type { Actor } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { Prng } from '../sim/Prng.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { Records } from './Records.ts';
import type { Sample } from './Sample.ts';
import type { StateField } from './sampleState.ts';
import { stateFields, stateAt, timeOfCopy, timersOf } from './sampleState.ts';
import type { Pattern, Stencil, Token } from './Stencil.ts';

/** Returns the names and ids that distinguish a Pod of the sample. */
function identifiersOf(sample: Sample, pod: Pod): readonly string[] {
  const ip = pod.spec!.hostNetwork ? [] : [pod.status!.podIP!];
  return [pod.metadata!.name!, pod.metadata!.uid!, ...sample.runtimeIds(pod), ...ip];
}

/** Whether the key of a map's entry or the data of a timer refers to a Pod of the sample. */
export function refersTo(sample: Sample, pod: Pod, value: unknown): boolean {
  const text = JSON.stringify([value]);
  return identifiersOf(sample, pod).some((id) => text.includes(id));
}

function podTimers(sample: Sample, pod: Pod): readonly SimEvent[] {
  return timersOf(sample).filter((e) => refersTo(sample, pod, e.data));
}

/** Returns the tokens that a stencil needs for a `PodCopier`. */
export function podTokens(sample: Sample, pod: Pod): readonly Token[] {
  return [...identifiersOf(sample, pod), ...podTimers(sample, pod).map((e) => e.at)];
}

/** Copies a running Pod: its object, its entries in the kubelet and the runtime, and its timers. */
export class PodCopier {
  readonly #stencil: Stencil;
  readonly #sample: Pod;
  readonly #pod: Pattern<Pod>;
  readonly #ids: readonly string[];
  readonly #entries: { field: StateField; key: Pattern<string>; value: Pattern }[] = [];
  readonly #timers: readonly { event: SimEvent; at: Pattern<number>; data: Pattern }[];
  readonly #prefix: Pattern<string>;
  /** The prefix of the last name, and the suffixes that it has had. */
  #names = { prefix: '', used: new Set<string>() };

  constructor(sample: Sample, pod: Pod, stencil: Stencil) {
    this.#stencil = stencil;
    this.#sample = pod;
    this.#pod = stencil.compile(pod);
    this.#prefix = stencil.compile(pod.metadata!.generateName!);
    this.#ids = sample.runtimeIds(pod);
    for (const field of stateFields(sample)) {
      if (!(field.value instanceof PMap)) continue;
      (field.value as PMap<string, unknown>).forEach((value, key) => {
        if (!refersTo(sample, pod, key)) return;
        this.#entries.push({ field, key: stencil.compile(key), value: stencil.compile(value) });
      });
    }
    this.#timers = podTimers(sample, pod).map((event) => ({
      event,
      at: stencil.compile(event.at),
      data: stencil.compile(event.data),
    }));
  }

  /** Adds a copy to the processes of a node. The caller has set the stencil's other tokens. */
  copy(actors: readonly Actor[], records: Records): Pod {
    const stencil = this.#stencil;
    const { sim, prng } = actors[0]!;
    const { name, uid } = this.#sample.metadata!;
    stencil.set(name!, this.#newName(prng));
    stencil.set(uid!, newUid(prng));
    for (const id of this.#ids) stencil.set(id, prng.hex(8));
    for (const { event } of this.#timers) stencil.set(event.at, timeOfCopy(event, sim));
    const pod = records.put('pods', this.#pod.value);
    stencil.setObject(this.#sample, pod);
    for (const { field, key, value } of this.#entries) {
      (stateAt(actors, field)[field.name] as PMap<string, unknown>).set(key.value, value.value);
    }
    for (const { event, at, data } of this.#timers)
      actors[event.to]!.copyStep(at.value, event, data.value);
    return pod;
  }

  #newName(prng: Prng): string {
    const prefix = this.#prefix.value;
    if (this.#names.prefix !== prefix) this.#names = { prefix, used: new Set() };
    let suffix = nameSuffix(prng);
    while (this.#names.used.has(suffix)) suffix = nameSuffix(prng);
    this.#names.used.add(suffix);
    return prefix + suffix;
  }

  /** Excludes the names of existing Pods of the same owner. */
  avoid(pods: readonly Pod[]): void {
    const prefix = this.#prefix.value;
    this.#names = {
      prefix,
      used: new Set(pods.map((p) => p.metadata!.name!.slice(prefix.length))),
    };
  }
}
