/** Returns the largest value that an id has had. */
export type AtLeast = (id: string, value: number) => number;

/** More plans than the rooms and forms of one panel need. A live diagram gains some with each new object. */
const PLANS_MAX = 4_000;
/** Two or three rounds are usual. */
const ROUNDS_MAX = 12;

/**
 * The room that the states of one picture have needed. Each box begins where it does in the state that
 * pushes it furthest, so it has the same place in all of them.
 */
export class Reserved {
  readonly #plans = new Map<string, Map<string, number>>();
  #growths = 0;

  /** Returns the positions of one arrangement of cells. */
  in(plan: string): AtLeast {
    if (this.#plans.size >= PLANS_MAX) this.#plans.clear();
    const most = this.#plans.get(plan) ?? new Map<string, number>();
    this.#plans.set(plan, most);
    return (id, value) => {
      if (value <= (most.get(id) ?? -Infinity)) return most.get(id)!;
      most.set(id, value);
      this.#growths++;
      return value;
    };
  }

  /** Draws all states until none of them needs more room than was kept for it. */
  settle<T>(drawAll: () => T): T {
    for (let round = 1; ; round++) {
      const before = this.#growths;
      const drawn = drawAll();
      if (this.#growths === before || round === ROUNDS_MAX) return drawn;
    }
  }
}
