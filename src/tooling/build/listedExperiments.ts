import { join } from 'node:path';
import type { Experiment } from '../../course/lessons/experiment/Experiment.ts';
import { filesBelow } from './filesBelow.ts';
import { readYaml } from './readYaml.ts';

const FOLDER = join(import.meta.dirname, '../../course/scenarios/experiments');

/** The fields that describe a built-in experiment in lists. */
type Listed = Pick<Experiment, 'id' | 'question' | 'topic' | 'lead' | 'cases'> &
  Partial<Pick<Experiment, 'search'>>;

/** Reads the built-in experiments that the Lessons page and the search offer. */
export function listedExperiments(): readonly Listed[] {
  return filesBelow(FOLDER)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => readYaml(join(FOLDER, file)) as Listed)
    .filter(({ topic }) => topic !== undefined);
}
