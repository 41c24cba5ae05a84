/**
 * Remembers which callouts have found no room. Below a picture that is shown whole, such a callout takes
 * height from it. The new layout may have room for the callout, which would then go back and forth forever.
 */
export class SpareHistory {
  #byKey = new Map<string, { readonly isSpare: boolean; readonly times: number }>();

  /** Returns the spots of the callouts `keys`. One that has lost its spot twice gets none, unless it is `current`. */
  steady<Spot>(keys: readonly string[], spots: readonly (Spot | undefined)[], current: string) {
    const before = this.#byKey;
    this.#byKey = new Map();
    return keys.map((key, i) => {
      const { isSpare = false, times = 0 } = before.get(key) ?? {};
      const spot = times < 2 || key === current ? spots[i] : undefined;
      this.#byKey.set(key, { isSpare: !spot, times: times + Number(!spot && !isSpare) });
      return spot;
    });
  }
}
