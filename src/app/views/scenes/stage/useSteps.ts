import { useEffect, useState } from 'react';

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
    const timer = window.setTimeout(() => setStep(step + 1), stepMs);
    return () => window.clearTimeout(timer);
  }, [step, last, stepMs]);
  return step;
}
