import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { beatNames } from '../../base/stores/beatNames.ts';
import type { Slide } from './Slide.ts';
import { traitsOf } from '../pictures/pictureTable.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';

/** Returns the index of the one slide that best represents a step: a scene's decisive beat, or the result. */
export function tellingSlide(slides: readonly Slide[], sceneName?: SceneName): number {
  const telling = sceneName && traitsOf({ scene: sceneName }).tellingBeats;
  if (telling === 'middle') return Math.floor(slides.length / 2);
  const names = slides.map(({ scene }) => scene && beatNames(scene.beats)[scene.beat]);
  const best = telling?.find((name) => names.includes(name));
  return best === undefined ? slides.length - 1 : names.lastIndexOf(best);
}

/** Returns the slides of a step without the answer to its question, or the result of its vote. */
export function withoutAnswer({ kind }: LectureStep, slides: readonly Slide[]): readonly Slide[] {
  return kind === 'question' || kind === 'experiment' ? slides.slice(0, 1) : slides;
}
