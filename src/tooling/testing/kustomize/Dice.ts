import { Prng } from '../../../engine/sim/Prng.ts';

/** Random choices from a seed. */
export class Dice {
  readonly #prng: Prng;

  constructor(seed: number) {
    this.#prng = new Prng(seed);
  }

  chance(p: number): boolean {
    return this.#prng.int(1000) < p * 1000;
  }

  one<const T extends readonly unknown[]>(...choices: T): T[number] {
    return choices[this.#prng.int(choices.length)];
  }

  /** Returns the value with a probability, otherwise undefined. */
  maybe<T>(p: number, value: T): T | undefined {
    return this.chance(p) ? value : undefined;
  }

  /** Returns each choice with a probability, in random order. */
  some<T>(p: number, choices: readonly T[]): T[] {
    const chosen: T[] = [];
    for (const choice of choices)
      if (this.chance(p)) chosen.splice(this.#prng.int(chosen.length + 1), 0, choice);
    return chosen;
  }

  /** Returns one to `max` results of a function. */
  several<T>(max: number, make: () => T): T[] {
    return Array.from({ length: 1 + this.#prng.int(max) }, make);
  }
}
