import type { Chapter, Lecture, LectureStep } from './Lecture.ts';

/** A chapter as the audience sees it. Its steps can come from several runs. */
export type Section = Pick<Chapter, 'title' | 'steps'>;

/** A step with its place in the lecture. */
export interface OutlineEntry {
  readonly step: LectureStep;
  /** Index in `lectureSections`: the chapter that the audience sees. */
  readonly section: number;
  /** Index in `lecture.chapters`: the run that the step belongs to. */
  readonly chapter: number;
  /** Index among the steps of that run. */
  readonly index: number;
  /** The planned time at which it begins, s. */
  readonly begins: number;
  /** The numbers of its first and last slide. */
  readonly first: number;
  readonly last: number;
}

/** Returns whether a step asks for a guess on its first slide, and answers on its second. */
export function asksForGuess(step: LectureStep): boolean {
  return step.kind === 'question' || (step.kind === 'experiment' && step.predict === true);
}

/** Returns the number of slides that a step lists. Only a run finds unlisted beats and hops. */
export function listedSlides(step: LectureStep): number {
  if (asksForGuess(step)) return 2;
  if (step.kind === 'scene') return step.beats?.length ?? 1;
  return step.kind === 'do' ? 1 + (step.hops?.length ?? 0) + (step.after ? 1 : 0) : 1;
}

/** Returns each step with its position in the file, by id. */
function stepsById({ chapters }: Lecture) {
  return new Map(
    chapters.flatMap(({ steps }, chapter) =>
      steps.map((step, index) => [step.id, { step, chapter, index }] as const),
    ),
  );
}

/** Returns the chapters that the audience sees, with their steps in the order of presentation. */
export function lectureSections(lecture: Lecture): readonly Section[] {
  if (!lecture.order) return lecture.chapters;
  const written = stepsById(lecture);
  return lecture.order.map(({ title, steps }) => ({
    title,
    steps: steps.map((id) => written.get(id)!.step),
  }));
}

/** Returns all steps of a lecture in the order of presentation. */
export function lectureOutline(lecture: Lecture): readonly OutlineEntry[] {
  const written = stepsById(lecture);
  let time = 0;
  let last = 0;
  return lectureSections(lecture).flatMap(({ steps }, section) =>
    steps.map((step) => {
      const [begins, first] = [time, last + 1];
      time += step.takes;
      last += listedSlides(step);
      return { ...written.get(step.id)!, section, begins, first, last };
    }),
  );
}

/** Returns the number of a step's slide. Slides that the step does not list share its last one: 7, 7b, 7c. */
export function slideNumber({ first, last }: OutlineEntry, slide: number): string {
  const beyond = first + slide - last;
  return beyond > 0 ? `${last}${(10 + beyond).toString(36)}` : String(first + slide);
}

/** Returns the planned length of some chapters, s. */
export function secondsOf(chapters: readonly Section[]): number {
  return chapters.flatMap((c) => c.steps).reduce((sum, step) => sum + step.takes, 0);
}
