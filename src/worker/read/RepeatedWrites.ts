import type { Caller } from './ObservedCall.ts';

/** A write that a Pod or the terminal keeps making. */
export interface RepeatedWrite {
  /** The key of the written object. */
  readonly object: string;
  /** Is undefined for the terminal. */
  readonly caller: Caller | undefined;
  readonly count: number;
  /** When it had repeated often enough to be no accident, the last time, and the longest time between two, µs. */
  readonly since: number;
  readonly last: number;
  readonly pause: number;
}

/** Each write has come back through the writer's own watch, and the next one has followed without a rest. */
export interface WriteLoop extends RepeatedWrite {
  /** The field that the last write has changed: `status.checked`. */
  readonly field: string;
}

/** Each write has replaced the number of replicas that an autoscaler had just set. */
export interface UndoneScaling extends RepeatedWrite {
  readonly scaled: number;
  readonly written: number;
}

/** What the user's own controllers have kept writing. They may have stopped since. */
export interface RepeatedWrites {
  /** Returns whether a Pod has received watch events, as a controller does. */
  isWatching(podUid: string): boolean;
  loops(): readonly WriteLoop[];
  undoneScalings(): readonly UndoneScaling[];
}
