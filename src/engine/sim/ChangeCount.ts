/** A map that reports its changes. */
export interface Counted {
  reportTo(count: ChangeCount): void;
}

/**
 * Counts the changes of several maps, for memoization. Reading the version of each map instead
 * misses the CPU's cache when many processes take turns.
 */
export class ChangeCount {
  /** Increases with the version of each map; only the maps change it. */
  value = 0;

  constructor(maps: readonly Counted[]) {
    for (const map of maps) map.reportTo(this);
  }
}
