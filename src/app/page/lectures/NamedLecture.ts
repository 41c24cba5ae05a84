import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';

/** Prefix of the names of lectures that the visitor opened, so that they replace no built-in one. */
const OWN = 'own:';

/** The name of the lecture in the lesson editor. */
export const DRAFT_LECTURE = 'draft';

/** A lecture that can be opened. `name` is its value of `?lecture=`. */
export interface NamedLecture {
  readonly name: string;
  readonly lecture: Lecture;
  /** A built-in lecture opens without its file. */
  readonly source?: string;
  /** The steps of a class in the order in which links number them. */
  readonly numbered?: readonly string[];
}

/** Returns the name of the visitor's lecture with an id. */
export function ownName(id: string): string {
  return OWN + id;
}

/** Returns whether a lecture came from the visitor's file or link. */
export function isOwn({ name }: Pick<NamedLecture, 'name'>): boolean {
  return name.startsWith(OWN);
}

/** Returns whether a lecture is a course's own, and so is named `COURSE/ID`. */
export function isOfCourse({ name }: Pick<NamedLecture, 'name'>): boolean {
  return name.includes('/') && !/\.ya?ml$/.test(name);
}
