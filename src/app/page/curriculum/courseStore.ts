import { create } from 'zustand';
import type { Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { storage } from '../../base/kit/storage.ts';
import { handedIn } from '../../base/session/handedIn.ts';

const CHOSEN_KEY = 'kubarium.currentCourse';

interface CourseState {
  readonly saved: readonly Syllabus[];
  /** Whether `saved` has been read from the browser's storage. */
  readonly isLoaded: boolean;
  /** The ID of the course that the user last chose. It may be in the trash. */
  readonly chosen: string;
}

/** The user's courses. Read it through `courses.ts`. */
export const useCourseStore = create<CourseState>(() => ({
  saved: [],
  isLoaded: false,
  chosen: storage.read(CHOSEN_KEY) ?? '',
}));

/** Replaces the list of saved courses. */
export function setSavedCourses(saved: readonly Syllabus[]): void {
  useCourseStore.setState({ saved });
}

/** Notes that the saved courses are listed. */
export function markCoursesLoaded(): void {
  useCourseStore.setState({ isLoaded: true });
}

/** Keeps the user's choice of a course for later visits. */
export function rememberCourse(chosen: string): void {
  if (chosen === useCourseStore.getState().chosen) return;
  // An embed must not change the course that its reader follows.
  if (!handedIn().isBlock) storage.write(CHOSEN_KEY, chosen);
  useCourseStore.setState({ chosen });
}
