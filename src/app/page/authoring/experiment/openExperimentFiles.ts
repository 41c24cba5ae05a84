import type { ExperimentEntry } from '../../../base/experimentFiles/ExperimentEntry.ts';
import { OWN_SECTION } from '../../../base/experimentFiles/experimentNames.ts';
import { addExperiment } from '../../../base/experimentFiles/ownExperiments.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { showIndex, showProblems, useFileProblems } from '../../curriculum/coursePage.ts';
import { experimentLink } from './experimentLink.ts';

/** Adds experiment files to the list and shows their mistakes. A file that came alone opens. */
export async function openExperimentFiles(
  files: readonly (readonly [name: string, text: string])[],
  cameAlone: boolean,
): Promise<void> {
  const added: ExperimentEntry[] = [];
  const problems = files.flatMap(([file, source]) => {
    const read = addExperiment(source);
    if ('problems' in read) return read.problems.map((problem) => ({ ...problem, file }));
    added.push(read.value);
    return [];
  });
  if (problems.length === 0 && !cameAlone) return;
  showProblems({ problems: [...(cameAlone ? [] : useFileProblems.getState()), ...problems] });
  showIndex(OWN_SECTION);
  const only = files.length === 1 && !handedIn().isBlock && added[0];
  if (only) await handedIn().moveTo(await experimentLink(only));
}
