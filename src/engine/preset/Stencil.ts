import type { KubeObject } from '../api/meta/ObjectMeta.ts';

/** A value of the sample that each copy replaces. */
export type Token = string | number;

/** How often a value changes: never, for each group of copies, or for each copy. */
const NEVER = 0;
const GROUP = 1;
const COPY = 2;

/** A compiled value. */
export class Pattern<T = unknown> {
  readonly level: number;
  #value: T;
  readonly #make: (() => T) | undefined;
  readonly #versions: readonly number[];
  #version = -1;

  constructor(versions: readonly number[], level: number, value: T, make?: () => T) {
    this.#versions = versions;
    this.level = level;
    this.#value = value;
    this.#make = make;
  }

  /** The value for the current copy; the same object until one of its tokens can have changed. */
  get value(): T {
    if (this.#make && this.#version !== this.#versions[this.level]) {
      this.#version = this.#versions[this.level]!;
      this.#value = this.#make();
    }
    return this.#value;
  }

  set value(v: T) {
    this.#value = v;
  }
}

interface Tokens {
  readonly group: readonly Token[];
  readonly copy: readonly Token[];
  /** Uids of API objects. Every version of one that was read from the API is replaced as a whole. */
  readonly objects: readonly string[];
}

/**
 * Copies plain data and replaces tokens in it, also within strings. Copies share every part that
 * contains no token, and equal parts of one copy are one object.
 */
export class Stencil {
  readonly #versions = [0, 0, 0];
  readonly #tokens = new Map<unknown, Pattern>();
  readonly #objects = new Map<unknown, Pattern>();
  readonly #byText = new Map<string, Pattern>();
  readonly #words: RegExp;

  constructor({ group, copy, objects }: Tokens) {
    for (const t of group) this.#tokens.set(t, new Pattern(this.#versions, GROUP, t));
    for (const t of copy) this.#tokens.set(t, new Pattern(this.#versions, COPY, t));
    for (const uid of objects) this.#objects.set(uid, new Pattern(this.#versions, COPY, null));
    const words = [...group, ...copy].filter((t) => typeof t === 'string');
    words.sort((x, y) => y.length - x.length);
    this.#words = new RegExp(`(${words.join('|').replaceAll('.', '\\.')})`);
  }

  /** Sets the replacement of a token. */
  set(token: Token, value: Token): void {
    const slot = this.#tokens.get(token)!;
    slot.value = value;
    this.#versions[COPY]!++;
    if (slot.level === GROUP) this.#versions[GROUP]!++;
  }

  /** Sets the replacement of an API object, before the current copy reads a value that contains it. */
  setObject(sample: KubeObject, copy: KubeObject): void {
    this.#objects.get(sample.metadata!.uid)!.value = copy;
  }

  /** Compiles a value of the sample. */
  compile<T>(sample: T): Pattern<T> {
    const { uid, resourceVersion } = (sample as KubeObject | undefined)?.metadata ?? {};
    const slot = resourceVersion ? this.#objects.get(uid) : this.#tokens.get(sample);
    if (slot) return slot as Pattern<T>;
    if (typeof sample !== 'string' && (typeof sample !== 'object' || sample === null)) {
      return new Pattern(this.#versions, NEVER, sample);
    }
    const text = JSON.stringify(sample);
    let pattern = this.#byText.get(text);
    pattern ??= typeof sample === 'string' ? this.#string(sample) : this.#object(sample);
    this.#byText.set(text, pattern);
    return pattern as Pattern<T>;
  }

  #string(sample: string): Pattern {
    const pieces = sample
      .split(this.#words)
      .filter((piece) => piece !== '')
      .map((piece) => this.#tokens.get(piece) ?? new Pattern(this.#versions, NEVER, piece));
    return this.#composed(sample, pieces, () => {
      let text = '';
      for (const piece of pieces) text += piece.value as string;
      return text;
    });
  }

  #object(sample: object): Pattern {
    if (Array.isArray(sample)) {
      const items = sample.map((item: unknown) => this.compile(item));
      return this.#composed(sample, items, () => items.map((item) => item.value));
    }
    const fields = Object.entries(sample)
      .map(([name, v]: [string, unknown]) => ({ name, pattern: this.compile(v) }))
      .filter((f) => f.pattern.level !== NEVER);
    // Decoded structs keep their class, by which `decode` recognizes them.
    const Struct = sample.constructor as new () => Record<string, unknown>;
    return this.#composed(
      sample,
      fields.map((f) => f.pattern),
      () => {
        const copy = Object.assign(new Struct(), sample);
        for (const f of fields) copy[f.name] = f.pattern.value;
        return copy;
      },
    );
  }

  #composed(sample: unknown, parts: readonly Pattern[], make: () => unknown): Pattern {
    const level = Math.max(NEVER, ...parts.map((p) => p.level));
    return new Pattern(this.#versions, level, sample, level === NEVER ? undefined : make);
  }
}
