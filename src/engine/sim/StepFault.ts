import type { SimEvent } from './SimEvent.ts';

/** An exception in a step: a fault of the simulation itself, never one of the simulated cluster. */
export interface StepFault {
  /** The entry whose step threw. */
  readonly event: SimEvent;
  readonly error: unknown;
  /**
   * True when the component caught it, responded to any waiting client, and continues. False when
   * the step was aborted, which may leave its process stuck.
   */
  readonly survived: boolean;
}

/**
 * Returns the oldest fault after which a simulation should not run on; undefined when there is
 * none.
 */
export function stoppingFault(faults: readonly StepFault[]): StepFault | undefined {
  return faults.length === 0 ? undefined : faults.find((f) => !f.survived);
}
