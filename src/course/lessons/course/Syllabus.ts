import type { Text } from '../Lesson.ts';

// A course as the page lists it: plain data, without the content of its items.

/** The phases that a chapter needs, in the order in which Next visits them. */
export const MAIN_PHASES = ['understand', 'predict', 'practice', 'fix', 'build'] as const;

/** The lists of items that a chapter can have. */
export const PHASES = [...MAIN_PHASES, 'optional'] as const;

export type Phase = (typeof PHASES)[number];

export type ItemKind = 'lecture' | 'experiment' | 'lesson';

/** A lecture, an experiment or a lesson in a course. */
export interface CourseItem {
  /** Its key in the progress: `lesson/dns` if it is built in, or else `lesson/COURSE/lab`. */
  readonly key: string;
  readonly kind: ItemKind;
  readonly id: string;
  readonly title: Text;
  /** The name of its file in the course, unless it is built in. */
  readonly file?: string;
  /** What a teacher's own lesson says about itself. */
  readonly about?: Text;
  /** For a lecture, the time to read it. */
  readonly minutes?: number;
  /** The keys of a lesson's tasks in the progress. */
  readonly tasks?: readonly string[];
  /** The exam domains of a lesson. */
  readonly domains?: readonly string[];
  /** The step that explains it, as `LECTURE/STEP`. */
  readonly background?: string;
  /** The course names a built-in item that this release does not have. */
  readonly isUnavailable?: true;
}

/** A chapter with its `use` resolved. */
export interface CourseChapter extends Readonly<Record<Phase, readonly CourseItem[]>> {
  readonly id: string;
  /** The title of the part that begins with this chapter. */
  readonly part?: Text;
  readonly title: Text;
  readonly question?: Text;
  readonly about?: Text;
  /** The IDs of the chapters that it builds on. */
  readonly needs: readonly string[];
  readonly misconceptions: readonly Text[];
  /** The items that a built-in chapter had in 1.3. */
  readonly firstEdition?: CourseChapter | undefined;
}

/** The chapters of a course. */
export interface Syllabus {
  /** `kubernetes` for the built-in course. The ID of a saved course begins with `own:`. */
  readonly id: string;
  readonly title: Text;
  readonly about?: Text;
  readonly chapters: readonly CourseChapter[];
}

/** The prefix of a saved course's ID, so that it replaces no built-in one. */
export const OWN = 'own:';
