import type { Effects } from '../../../protocol/effects.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { useLessonOpen } from '../stores/lessonStore.ts';

/** Returns the effects of an action, unless it only prepared a lesson. Their marks could give away a solution. */
export function withoutSetUp(effects: Effects | undefined): Effects | undefined {
  const start = useLessonOpen.getState() ? (readCluster().past?.from ?? 0) : 0;
  return effects && effects.at >= start ? effects : undefined;
}
