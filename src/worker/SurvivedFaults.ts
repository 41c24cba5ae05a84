import type { StepFault } from '../engine/sim/StepFault.ts';

/** Maximum number of distinct faults reported; more than that usually share one cause. */
const REPORTED_MAX = 20;

/** Reports non-fatal faults, each text only once, because failed work is often retried. */
export class SurvivedFaults {
  readonly #report: (message: string) => void;
  readonly #reported = new Set<string>();

  constructor(report: (message: string) => void) {
    this.#report = report;
  }

  /** `textOf` names the process and the error. */
  take(faults: readonly StepFault[], textOf: (f: StepFault) => string): void {
    for (const fault of faults) {
      const text = fault.survived ? textOf(fault) : '';
      if (text === '' || this.#reported.has(text) || this.#reported.size >= REPORTED_MAX) continue;
      this.#reported.add(text);
      this.#report(text);
    }
  }
}
