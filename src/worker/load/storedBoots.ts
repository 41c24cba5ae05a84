/** A file with the snapshots of clusters that the build has booted. */
export interface StoredBoot {
  /** Their configurations, as JSON. */
  readonly configs: readonly string[];
  /** Its name beside the worker's entry. */
  readonly file: string;
  readonly integrity: string;
}

/** `tooling/build/split/splitWorkerPlugin.ts` fills this list. The development server has no stored boots. */
export const STORED_BOOTS: readonly StoredBoot[] = [];
