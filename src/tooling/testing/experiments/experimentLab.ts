import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Comparison } from '../../../course/lessons/experiment/Comparison.ts';
import type { Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import type {
  ComparisonState,
  PictureValues,
} from '../../../course/lessons/experiment/ExperimentRun.ts';
import { readExperiment } from '../../../course/lessons/experiment/readExperiment.ts';
import type { Supplies } from '../../../course/lessons/experiment/Trial.ts';
import { withAddons } from '../../../course/scenarios/templates.ts';

/** Relative to the project, because this file also runs from a bundle. */
export const EXPERIMENTS_FOLDER = 'src/course/scenarios/experiments';

/** What the page would download. */
export const SUPPLIES: Supplies = {
  template: (id) =>
    withAddons(id, (name) => readFile(`src/course/scenarios/templates/${name}.yaml`, 'utf8')),
  fetchCode: (load) => load(),
};

/** Reads an experiment, and throws its problems. */
export function parseExperiment(source: string): Experiment {
  const read = readExperiment(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

/** Reads a built-in experiment by its id, or any other by the path of its file. */
export function experimentNamed(name: string): Experiment {
  return parseExperiment(
    readFileSync(/\.ya?ml$/.test(name) ? name : `${EXPERIMENTS_FOLDER}/${name}.yaml`, 'utf8'),
  );
}

/** Resolves to the first state that is accepted. By default, that is when all seeds have run. */
export function stateWhen<Facts extends PictureValues>(
  comparison: Comparison<Facts>,
  accepts = (state: ComparisonState<Facts>): boolean => state.difference !== 'checking',
): Promise<ComparisonState<Facts>> {
  return new Promise((resolve) => {
    const look = (): void => {
      const state = comparison.getState();
      if (!state || !accepts(state)) return;
      stop();
      resolve(state);
    };
    const stop = comparison.subscribe(look);
    look();
  });
}
