import { useEffect, useState } from 'react';
import { pageClock } from '../../../base/kit/pageClock.ts';

/**
 * Counts from 0 to `last` after mounting, one step every `stepMs`. CSS transitions fill the time
 * between the steps. With reduced motion it returns `last` at once.
 */
export function useSteps(last: number, stepMs: number): number {
  const [step, setStep] = useState(() =>
    matchMedia('(prefers-reduced-motion: reduce)').matches ? last : 0,
  );
  useEffect(() => {
    if (step >= last) return;
    return pageClock.after(stepMs, () => setStep(step + 1));
  }, [step, last, stepMs]);
  return step;
}
