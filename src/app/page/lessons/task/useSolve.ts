import { useState } from 'react';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import { wayOn } from '../../../../course/lessons/wayOn.ts';
import { solveTask } from '../player.ts';

/** Do it for me, which first asks where to start if the learner's changes may be in its way. */
export interface Solve {
  readonly needsReset: boolean;
  /** How often the open question was asked, or 0. Each time brings it back into view. */
  readonly timesAsked: number;
  readonly run: () => void;
  readonly closeQuestion: () => void;
}

/** Returns Do it for me, for the menu and the main button. */
export function useSolve(status: TaskStatus | undefined): Solve {
  const [asked, setAsked] = useState<{ index: number; times: number }>();
  const needsReset = status?.phase === 'open' && wayOn(status) === 'reset';
  if (asked && (!needsReset || asked.index !== status.index)) setAsked(undefined);
  const timesAsked = asked?.times ?? 0;
  return {
    needsReset,
    timesAsked,
    run: () =>
      needsReset ? setAsked({ index: status.index, times: timesAsked + 1 }) : void solveTask(),
    closeQuestion: () => setAsked(undefined),
  };
}
