import type { KubeObject } from '../../../../src/engine/api/meta/ObjectMeta.ts';
import {
  CONTAINER,
  HOLDER,
  randomPartsOf,
  UID,
  withOwnNames,
} from '../../../../src/tooling/testing/golden/tracesNames.ts';
import { secondsBetween } from '../cluster/Scenario.ts';

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;

/** Gives what is random in a real cluster the names of recordings, numbered by first appearance. */
export class Placeholders {
  /** For each word of a placeholder, the texts that it stands for. */
  readonly #texts = new Map<string, string[]>();
  readonly #parts = new Map<string, string>();
  readonly #objects = new Map<string, string>();

  #number(word: string, text: string): number {
    const texts = this.#texts.get(word) ?? [];
    this.#texts.set(word, texts);
    return texts.indexOf(text) + 1 || texts.push(text);
  }

  learn(o: KubeObject): void {
    this.#objects.set(o.metadata?.uid ?? '', `${o.kind} ${o.metadata?.name}`);
    for (const [part, word] of randomPartsOf(o)) {
      if (!this.#parts.has(part)) this.#parts.set(part, `<${word}${this.#number(word, part)}>`);
    }
  }

  /** Replaces the recorded names in a step by those of this cluster. */
  resolved(text: string): string {
    const real = new Map([...this.#parts].map(([part, placeholder]) => [placeholder, part]));
    return withOwnNames(text, (name) => {
      const own = name.replace(/<\w+>/g, (placeholder) => real.get(placeholder) ?? placeholder);
      return own.includes('<') ? undefined : own;
    });
  }

  #text(text: string, zero: number): string {
    if (TIMESTAMP.test(text)) {
      const t = secondsBetween(zero, Date.parse(text));
      return `T${t < 0 ? '' : '+'}${t}s`;
    }
    return text
      .replace(HOLDER, (holder) => `<candidate instance ${this.#number('candidate', holder)}>`)
      .replace(CONTAINER, (id) => `containerd://<container ${this.#number('container', id)}>`)
      .replace(UID, (uid) => `<uid ${this.#objects.get(uid) ?? 'unknown'}>`)
      .replace(/[a-z0-9]+/g, (word) => this.#parts.get(word) ?? word);
  }

  /** Returns a copy with placeholders in all texts and keys. Times count from `zero`. */
  applied<T>(value: T, zero: number): T {
    return JSON.parse(JSON.stringify(value), (_, v: unknown) => {
      if (typeof v === 'string') return this.#text(v, zero);
      if (typeof v !== 'object' || v === null || Array.isArray(v)) return v;
      return Object.fromEntries(Object.entries(v).map(([key, x]) => [this.#text(key, zero), x]));
    }) as T;
  }
}
