import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import type { Variant } from '../../../course/lessons/experiment/variantOf.ts';

/** An experiment with its chosen values, which every control needs. */
export interface Setup {
  readonly experiment: Experiment;
  readonly variant: Variant;
  /** A prediction is open, so the controls only show its change. */
  readonly isAsking?: boolean;
  /** Changes the controls that `choices` names. */
  readonly onChoose: (choices: Choices) => void;
}
