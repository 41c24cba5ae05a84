import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { proseAt } from '../../../course/lessons/lecture/prose.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { beatNames } from '../../base/stores/beatNames.ts';
import type { Slide } from './Slide.ts';

/** Returns the prose that begins at each slide of a step. A run may lack a listed beat, or repeat it. */
export function slideProse(
  written: LectureStep,
  slides: readonly Slide[],
): readonly (Text | undefined)[] {
  const step = slides[0]?.step ?? written;
  const beats = step.kind === 'scene' && Array.isArray(step.prose) && step.beats;
  const places = slides.map(({ scene }, i) =>
    beats && scene ? beats.indexOf(beatNames(scene.beats)[scene.beat]!) : i,
  );
  return places.map((place, i) => (places.indexOf(place) < i ? undefined : proseAt(step, place)));
}
