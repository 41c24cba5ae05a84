import { CircleDot } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ComparisonState } from '../../../course/lessons/experiment/ExperimentRun.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { plainWords } from './controlTexts.ts';
import { goalState, isGoalMet } from './goalState.ts';
import type { Setup } from './Setup.ts';

interface Props {
  readonly setup: Setup;
  readonly runs: ComparisonState;
  /** Leaves out the second line, unless the picture alone would mislead. */
  readonly isShort: boolean;
}

/** The experiment's goal, and whether the chosen values meet it on every seed. */
export function Goal({ setup: { experiment, variant }, runs: { before, after }, isShort }: Props) {
  const { t } = useTranslation('experiment');
  if (!experiment.goal) return null;
  const run = after ?? before;
  const state = goalState(run, after !== undefined);
  const isMet = isGoalMet(state);
  const isSingleRun = state === 'held' && run.goalRuns?.of === 1;
  return (
    <div className="experiment-goal" data-state={isMet ? 'met' : state}>
      {isMet ? <Mark name="ready" /> : <CircleDot />}
      <b aria-live="polite">
        {t(isMet ? 'goal.met' : 'goal', { goal: plainWords(experiment.goal.text, variant) })}
      </b>
      {(isShort ? state === 'sometimes' : !isSingleRun) && (
        <p>{t(`goal.${state}`, { ...run.goalRuns })}</p>
      )}
    </div>
  );
}
