import { allChoices } from './choices.ts';
import type { Experiment } from './Experiment.ts';

/**
 * Returns the experiment as one of its related questions asks it: Before becomes the defaults, and After
 * what is compared. An unknown ID, as in an old link, leaves the experiment as it is.
 */
export function withCase(experiment: Experiment, id: string | null | undefined): Experiment {
  const asked = id ? experiment.cases?.find((each) => each.id === id) : undefined;
  if (!asked) return experiment;
  const before = allChoices(experiment, asked.before);
  const after = Object.entries(allChoices(experiment, asked.values));
  return {
    ...experiment,
    question: asked.question,
    lead: asked.lead ?? experiment.lead,
    controls: experiment.controls.map((control) => ({ ...control, default: before[control.id]! })),
    compare: Object.fromEntries(after.filter(([control, name]) => name !== before[control])),
    // The goal belongs to the main question, and this Before may already meet it.
    goal: undefined,
  };
}
