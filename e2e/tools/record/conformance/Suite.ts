import type { Program } from '../common/programs.ts';

export interface SpecResult {
  readonly name: string;
  /** The row of the report that counts it. */
  readonly group: string;
  /** Absent when it passed. */
  readonly failure?: string;
}

/** An official test suite, run against clusters of `kubarium serve`. */
export interface Suite {
  readonly programs: readonly Program[];
  /** Runs the specs whose names match `focus`, a regular expression; `work` takes the logs. */
  run(work: string, focus: string): Promise<readonly SpecResult[]>;
  /** Specs that cannot pass, because they need something that is not modelled. */
  readonly notModelled?: RegExp;
}
