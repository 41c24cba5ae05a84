import type { LectureStep } from '../../../lessons/lecture/Lecture.ts';
import { beatNames } from '../../base/stores/beatNames.ts';
import type { Slide } from './Slide.ts';

/** The beats that explain a scene better than its last one does, best first. */
const TELLING: Readonly<Record<string, readonly string[]>> = {
  write: ['majority'],
  schedule: ['pending', 'choose', 'score', 'filter'],
  probe: ['backoff', 'kill', 'out'],
  request: ['fail', 'bounce', 'dnat', 'pick'],
  network: ['wire'],
};

/** Returns the index of the one slide that best represents a step: a scene's decisive beat, or the result. */
export function tellingSlide(slides: readonly Slide[], sceneName = ''): number {
  // Only the middle of a rollout has Pods of both versions.
  if (sceneName === 'rollout') return Math.floor(slides.length / 2);
  const names = slides.map(({ scene }) => scene && beatNames(scene.beats)[scene.beat]);
  const best = TELLING[sceneName]?.find((name) => names.includes(name));
  return best === undefined ? slides.length - 1 : names.lastIndexOf(best);
}

/** Returns the slides of a step without the answer to its question, or the result of its vote. */
export function withoutAnswer({ kind }: LectureStep, slides: readonly Slide[]): readonly Slide[] {
  return kind === 'question' || kind === 'experiment' ? slides.slice(0, 1) : slides;
}
