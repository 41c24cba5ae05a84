// The URL parameter `values`, such as `sleep:5,replicas:3`.
import { allChoices } from '../../../course/lessons/experiment/choices.ts';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';

/** Returns the values with which an experiment opens. They differ from Before for a question about a difference. */
export function openingChoices(experiment: Experiment): Choices {
  return allChoices(experiment, experiment.compare);
}

/** Returns whether these are the values that the experiment's prediction asks about. */
export function isPredicted(experiment: Experiment, choices: Choices): boolean {
  const { predict, controls } = experiment;
  const asked = allChoices(experiment, predict?.values);
  return predict !== undefined && controls.every(({ id }) => choices[id] === asked[id]);
}

/**
 * Returns the values of Before, which are usually the defaults. While two things are compared, the other
 * controls apply to both runs, so that the runs differ only in what the question is about.
 */
export function beforeChoices(experiment: Experiment, choices: Choices): Choices {
  const defaults = allChoices(experiment);
  if (isPredicted(experiment, choices)) return defaults;
  const compared = Object.keys(experiment.compare ?? {});
  if (compared.every((id) => choices[id] === defaults[id])) return defaults;
  return { ...choices, ...Object.fromEntries(compared.map((id) => [id, defaults[id]!])) };
}

/** Returns the parameter for these choices, or '' for those with which the experiment opens. */
export function formatChoices(experiment: Experiment, choices: Choices): string {
  const opening = openingChoices(experiment);
  return Object.entries(allChoices(experiment, choices))
    .filter(([id, name]) => name !== opening[id])
    .map(([id, name]) => `${id}:${name}`)
    .join(',');
}

/** Returns the choices of a link. Unknown controls and values are ignored, since the experiment may have changed. */
export function parseChoices(experiment: Experiment, text: string): Choices {
  const named = experiment.controls.flatMap(({ id, values }) =>
    values
      .filter(({ name }) => `,${text},`.includes(`,${id}:${name},`))
      // A name can contain commas, so the longest match wins.
      .sort((a, b) => a.name.length - b.name.length)
      .map(({ name }) => [id, name] as const),
  );
  return { ...openingChoices(experiment), ...Object.fromEntries(named) };
}
