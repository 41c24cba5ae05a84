import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import type { SavedState } from '../../../engine/sim/state.ts';

/** A machine in its cluster. */
export interface Machine {
  readonly config: ClusterConfig;
  readonly name: string;
}

/** The process to which a saved part belongs. */
export interface SavedProcess {
  readonly machine: Machine;
  /** Returns another of its parts, before the change that is being made. */
  readonly partOf: (name: string) => SavedState;
}
