import type { PMapRoot } from '../../engine/sim/PMap.ts';
import { PMap } from '../../engine/sim/PMap.ts';

/** Failures of one kind that have followed each other. All times are µs. */
export interface Streak {
  readonly first: number;
  readonly last: number;
  /** The longest time between two of them. */
  readonly pause: number;
}

/** Above this number, the least recent quarter is dropped. */
const KEPT_MAX = 200;

/** Streaks by a key, each with the facts of its last failure. */
export class Streaks<Facts extends object> {
  readonly byKey = new PMap<string, Streak & Facts>();

  /** Continues a streak, or begins one. */
  extend(key: string, facts: Facts, now: number): void {
    const { first = now, last = now, pause = 0 } = this.byKey.get(key) ?? {};
    this.byKey.set(key, { ...facts, first, last: now, pause: Math.max(pause, now - last) });
    if (this.byKey.size <= KEPT_MAX) return;
    const lastOf = (other: string): number => this.byKey.get(other)!.last;
    const keys = this.byKey.keys().sort((a, b) => lastOf(a) - lastOf(b));
    for (const old of keys.slice(0, KEPT_MAX / 4)) this.byKey.delete(old);
  }

  load(saved: PMapRoot<string, Streak & Facts> | undefined): void {
    if (saved) this.byKey.load(saved);
    else this.byKey.clear();
  }
}
