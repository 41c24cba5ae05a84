import type { Read } from '../readDocument.ts';
import { builtInSource } from './builtInExperiments.ts';
import type { Experiment } from './Experiment.ts';
import { readExperiment } from './readExperiment.ts';

/** Reads the experiment that a lecture's step names: one of its files, or a built-in one. */
export async function readNamedExperiment(
  name: string,
  files: Readonly<Record<string, string>>,
): Promise<Read<Experiment>> {
  return readExperiment((Object.hasOwn(files, name) ? files[name] : await builtInSource(name))!);
}
