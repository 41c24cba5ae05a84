import { allChoices } from '../../../course/lessons/experiment/choices.ts';
import type { Choices } from '../../../course/lessons/experiment/Experiment.ts';
import { readNamedExperiment } from '../../../course/lessons/experiment/readNamedExperiment.ts';
import { variantOf } from '../../../course/lessons/experiment/variantOf.ts';
import type { Lecture, StepOf } from '../../../course/lessons/lecture/Lecture.ts';
import { pageComparison } from '../../base/experiment/useComparison.ts';
import type { FinishedRun } from '../experiments/ExperimentProps.ts';
import { finishedRun } from '../experiments/finishedRun.ts';
import { readRunPicture } from '../pictures/readRunPicture.ts';
import { slideChoices } from './slideChoices.ts';

/**
 * Repeats the last run that an experiment's slide shows, since the slide itself may still be loading.
 * Resolves to undefined if there is no such run, which the slide reports.
 */
export async function experimentRun(
  step: StepOf<'experiment'>,
  files: Lecture['files'],
  isAsked: boolean,
): Promise<FinishedRun | undefined> {
  const read = await readNamedExperiment(step.experiment, files);
  if ('problems' in read) return undefined;
  const experiment = read.value;
  const predicted = step.predict && experiment.predict?.values;
  const opening: Choices = predicted || { ...experiment.compare, ...step.values };
  // An open vote shows only Before.
  const shown = predicted && isAsked ? {} : (slideChoices.get(step.id) ?? opening);
  const variant = variantOf(experiment, allChoices(experiment, shown));
  const comparison = pageComparison(experiment, { readPicture: readRunPicture });
  comparison.show(variant.choices);
  const run = await finishedRun(comparison, variant).catch(() => undefined);
  comparison.close();
  return run;
}
