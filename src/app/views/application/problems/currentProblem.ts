import type { Finding } from '../../../../protocol/problems.ts';
import { fileWith } from '../../../panels/editor/change/findObject.ts';
import { lightField } from '../../../panels/editor/text/showField.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import {
  chooseProblem,
  useCurrentProblem,
  useProblems,
} from '../../../base/stores/problemStore.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { showApplicationTab } from '../../../base/stores/applicationStore.ts';
import { showNow } from '../../../base/stores/draftStore.ts';

export function leaveProblem(): void {
  if (useCurrentProblem.getState().key !== '') chooseProblem('');
}

function currentIndex(): number {
  const { key } = useCurrentProblem.getState();
  return useProblems.getState().findIndex((p) => problemKey(p) === key);
}

useProblems.subscribe(() => currentIndex() < 0 && leaveProblem());
usePlayback.subscribe((now, was) => {
  const isAsked = !useCurrentProblem.getState().isUnasked;
  if (isAsked && now.story?.root !== was.story?.root) leaveProblem();
});

/** Goes to a problem in the diagram or on the Cluster map, and scrolls to its line if an open file has it. */
export function goToProblem(problem: Finding): void {
  showView(problem.component || problem.at.startsWith('Node/') ? 'cluster' : 'application');
  showNow();
  showApplicationTab('diagram');
  chooseProblem(problemKey(problem));
  const file = fileWith(problem.object);
  if (file) lightField(file, problem.object, problem.field);
}

/** Goes to the problem after the current one, and from the last to the first. */
export function nextProblem(): void {
  const problems = useProblems.getState();
  const next = problems[(currentIndex() + 1) % problems.length];
  if (next) goToProblem(next);
}
