import type { Answers } from '../../../../protocol/questions.ts';
import { useTime } from '../../../base/stores/timeStore.ts';

/** Whole seconds that a waiting Pod still backs off, running with the clock. */
export function useBackoff({ backoffUntil }: Answers['schedulerQueue'][number]): number {
  return useTime((s) => Math.max(0, Math.ceil((backoffUntil - s.now) / 1e6)));
}
