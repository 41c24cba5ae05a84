import type { Lecture, LectureStep } from './Lecture.ts';

/** A step with its place in the lecture. */
export interface OutlineEntry {
  readonly step: LectureStep;
  readonly chapter: number;
  /** Index among the steps of its chapter. */
  readonly index: number;
  /** The planned time at which it begins, s. */
  readonly begins: number;
}

/** Returns all steps of a lecture in their order. */
export function lectureOutline({ chapters }: Lecture): readonly OutlineEntry[] {
  let time = 0;
  return chapters.flatMap(({ steps }, chapter) =>
    steps.map((step, index) => {
      const begins = time;
      time += step.takes;
      return { step, chapter, index, begins };
    }),
  );
}

/** Returns the planned length of some chapters, s. */
export function secondsOf(chapters: Lecture['chapters']): number {
  return chapters.flatMap((c) => c.steps).reduce((sum, step) => sum + step.takes, 0);
}
