import type { ComparisonState } from '../../../course/lessons/experiment/ExperimentRun.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';

function withoutNotes(time: TimeView): TimeView {
  if (!time.explanation) return time;
  const { closeUp: _, ...rest } = time.explanation;
  return { ...time, explanation: { ...rest, notes: [], ranking: [], caption: { en: '', ko: '' } } };
}

/** Returns what may be shown while a prediction is open: what happened in Before, but not why. */
export function withheld<Facts>({ before }: ComparisonState<Facts>): ComparisonState<Facts> {
  const { choices, status, progress, outcome, error, picture, time } = before;
  return {
    before: {
      choices,
      status,
      progress,
      outcome,
      error,
      picture,
      time: time && withoutNotes(time),
    },
    difference: 'none',
  };
}
