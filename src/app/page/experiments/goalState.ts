import type { ComparedRun } from '../../../course/lessons/experiment/ExperimentRun.ts';

type GoalState = 'untried' | 'running' | 'missed' | 'checking' | 'sometimes' | 'held';

/** Returns whether the goal counts as met. */
export const isGoalMet = (state: GoalState): boolean => state === 'held' || state === 'checking';

/** Returns how far a run is from the goal. One lucky seed does not meet it. */
export function goalState(
  { status, meetsGoal, goalRuns }: Pick<ComparedRun, 'status' | 'meetsGoal' | 'goalRuns'>,
  isAfter: boolean,
): GoalState {
  if (!isAfter && !meetsGoal) return 'untried';
  if (status === 'running') return 'running';
  if (!goalRuns) return meetsGoal ? 'checking' : 'missed';
  if (goalRuns.met === 0) return 'missed';
  return goalRuns.met < goalRuns.of ? 'sometimes' : 'held';
}
