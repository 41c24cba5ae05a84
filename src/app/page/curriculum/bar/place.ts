import { movedTo } from '../../../../course/lessons/lecture/movedTo.ts';
import { releasedSteps } from '../../../../course/lessons/lecture/releasedSteps.ts';
import { setProgress, useProgress } from '../progress.ts';
import type { Position } from './findPosition.ts';

/** Returns whether an item is the one that was last opened from a course. */
export function isPlace(itemKey: string): boolean {
  return useProgress.getState().place?.item === itemKey;
}

/** Returns the step at which the learner left an unfinished lecture. */
export function leftStep(itemKey: string): string | undefined {
  const { place, seen } = useProgress.getState();
  const step = isPlace(itemKey) && !seen.includes(itemKey) ? place?.step : undefined;
  if (!step || !movedTo(itemKey, step)) return step;
  const steps = releasedSteps(itemKey.replace('lecture/', ''))!;
  return steps.slice(steps.indexOf(step)).find((later) => !movedTo(itemKey, later));
}

/** Makes an item the one that Continue resumes. */
export function movePlace({ course, chapter, item }: Position): void {
  const step = leftStep(item.key);
  setProgress({ place: { course: course.id, chapter: chapter.id, item: item.key, step } });
}

/** Records the step that is being read, if its lecture is the one that Continue resumes. */
export function noteStep(itemKey: string, step: string): void {
  const { place } = useProgress.getState();
  if (place?.item === itemKey && place.step !== step) setProgress({ place: { ...place, step } });
}
