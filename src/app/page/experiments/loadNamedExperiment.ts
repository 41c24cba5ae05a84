import type { Read } from '../../../course/lessons/readDocument.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import type { ExperimentEntry } from '../../base/experimentFiles/ExperimentEntry.ts';
import { readExperimentEntry } from '../../base/experimentFiles/ExperimentEntry.ts';
import { isCourseExperiment } from '../../base/experimentFiles/experimentNames.ts';
import { loadExperiment } from '../../base/experimentFiles/loadLinkedExperiment.ts';

/** Loads any experiment by its name in a URL, including a course's own. */
export async function loadNamedExperiment(name: string): Promise<Read<ExperimentEntry>> {
  if (!isCourseExperiment(name)) return loadExperiment(name);
  const { ownItemSource } = await import('../curriculum/bar/ownItemSource.ts');
  const source = await ownItemSource('experiment', name);
  return source === undefined
    ? refusal('ownExperiment', name, 0)
    : readExperimentEntry(source, name);
}
