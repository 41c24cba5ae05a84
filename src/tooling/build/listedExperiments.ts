import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Experiment } from '../../course/lessons/experiment/Experiment.ts';
import { filesBelow } from './filesBelow.ts';

const FOLDER = join(import.meta.dirname, '../../course/scenarios/experiments');

/** The fields that describe a built-in experiment in lists. */
type Listed = Pick<Experiment, 'id' | 'question' | 'topic' | 'lead' | 'cases'> &
  Partial<Pick<Experiment, 'search'>>;

/** Reads the built-in experiments that the Lessons page and the search offer. */
export function listedExperiments(): readonly Listed[] {
  return filesBelow(FOLDER)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => parse(readFileSync(join(FOLDER, file), 'utf8')) as Listed)
    .filter(({ topic }) => topic !== undefined);
}
