import type { Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { readExperiment } from '../../../course/lessons/experiment/readExperiment.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { OWN_PREFIX } from './experimentNames.ts';

/** An experiment with its text. `name` is its value of `?experiment=`. */
export interface ExperimentEntry {
  readonly name: string;
  readonly experiment: Experiment;
  readonly source: string;
}

/** Reads an experiment. Without a name, it is one of the user's. */
export function readExperimentEntry(source: string, name?: string): Read<ExperimentEntry> {
  const read = readExperiment(source);
  if ('problems' in read) return read;
  return { value: { name: name ?? OWN_PREFIX + read.value.id, experiment: read.value, source } };
}
