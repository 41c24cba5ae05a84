import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { Slide } from './Slide.ts';

/** Returns the slides of a step that needs no cluster. A vote has one for its question, and one for the result. */
export function plainSlides(step: LectureStep, at: number): readonly Slide[] {
  const slide = { at, vars: {}, text: step.text };
  return step.kind === 'experiment' && step.predict
    ? [{ ...slide, isBefore: true }, slide]
    : [slide];
}
