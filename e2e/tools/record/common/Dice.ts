import { Prng } from '../../../../src/engine/sim/Prng.ts';
import { isMap } from '../../../../src/engine/go/json/jsonValue.ts';

/** Seeded choices. */
export class Dice extends Prng {
  pick<T>(options: readonly T[]): T {
    return options[this.int(options.length)]!;
  }

  /**
   * Makes a value from a template: a key `NAME?` is there in one of three draws, `{ $one: […] }` is
   * one of the list, `{ $some: […] }` a list of some, and the map at a key `$with…` is merged in.
   */
  draw(template: unknown): unknown {
    if (Array.isArray(template)) return template.map((item) => this.draw(item));
    if (!isMap(template)) return template;
    const { $one: one, $some: some } = template;
    if (Array.isArray(one)) return this.draw(this.pick(one));
    if (Array.isArray(some)) {
      const sure = this.int(some.length);
      return this.draw(some.filter((_, i) => i === sure || this.chance(1, some.length + 1)));
    }
    const out: Record<string, unknown> = {};
    for (const [key, value] of Object.entries(template)) {
      if (key.endsWith('?') && !this.chance(1, 3)) continue;
      if (key.startsWith('$with')) Object.assign(out, this.draw(value));
      else out[key.replace(/\?$/, '')] = this.draw(value);
    }
    return out;
  }
}
