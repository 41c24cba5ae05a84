import type { Text } from '../Lesson.ts';
import type { LectureStep } from './Lecture.ts';

/** Returns the prose of one of the slides that a step lists. A single text belongs to the first. */
export function proseAt(step: LectureStep, slide: number): Text | undefined {
  if (step.kind === 'question' && slide > 0) return step.explanation;
  if (!Array.isArray(step.prose)) return slide === 0 ? step.prose : undefined;
  const isForHopsOnly = step.kind === 'do' && step.prose.length === step.hops?.length;
  return step.prose[isForHopsOnly ? slide - 1 : slide];
}
