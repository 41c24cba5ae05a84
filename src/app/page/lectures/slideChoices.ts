import type { Choices } from '../../../course/lessons/experiment/Experiment.ts';

/** The values that the lecturer has chosen in an experiment that is on screen, by the ID of its step. */
export const slideChoices = new Map<string, Choices>();
