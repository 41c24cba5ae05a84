import { experimentUrl } from '../link/experimentUrl.ts';
import { encodeText } from '../link/shareCode.ts';
import type { ExperimentEntry } from './ExperimentEntry.ts';
import { isCourseExperiment, isPrivateExperiment } from './experimentNames.ts';

/** Returns the relative URL of an experiment's page. For one of the user's or of a course, it contains the file. */
export async function experimentLink({
  name,
  source,
}: Omit<ExperimentEntry, 'experiment'>): Promise<string> {
  const fragment =
    isPrivateExperiment(name) || isCourseExperiment(name)
      ? `#experiment=${await encodeText(source)}`
      : '';
  return experimentUrl(name) + fragment;
}
