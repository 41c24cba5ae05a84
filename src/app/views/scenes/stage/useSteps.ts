import { use, useEffect, useState } from 'react';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { IsCopied } from '../../../base/draw/IsCopied.ts';
import { prefersLessMotion } from '../../../base/kit/prefersLessMotion.ts';

/**
 * Counts from 0 to `last` after mounting, one step every `stepMs`. CSS transitions fill the time
 * between the steps. With reduced motion it returns `last` at once.
 */
export function useSteps(last: number, stepMs: number): number {
  const isCopied = use(IsCopied);
  const [step, setStep] = useState(() => (isCopied || prefersLessMotion() ? last : 0));
  useEffect(() => {
    if (step >= last) return;
    return pageClock.after(stepMs, () => setStep(step + 1));
  }, [step, last, stepMs]);
  return step;
}
