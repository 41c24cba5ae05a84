import { useMemo } from 'react';
import { useCurrentProblem } from '../../../base/stores/problemStore.ts';
import type { ProblemControls } from './Callouts.tsx';
import { goToProblem, leaveProblem } from './currentProblem.ts';
import { LiveProblem } from './LiveProblem.tsx';
import { setSpareCallouts } from './SpareCallouts.tsx';

const FIXED = {
  Problem: LiveProblem,
  onOpen: goToProblem,
  onClose: leaveProblem,
  onSpare: setSpareCallouts,
};

/** Returns the controls of the callouts over a live picture. */
export function useProblemControls(): ProblemControls {
  const current = useCurrentProblem();
  return useMemo(() => ({ ...FIXED, current }), [current]);
}
