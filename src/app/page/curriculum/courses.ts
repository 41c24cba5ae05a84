import { useMemo } from 'react';
import type { Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import { deleteDocument, documentsOf } from '../../base/documents/documents.ts';
import { followDocuments, loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { chooseSection, useView } from '../../base/stores/viewStore.ts';
import { BUILT_IN_COURSE, UNLISTED_COURSES } from './builtInSyllabus.ts';
import { markCoursesLoaded, rememberCourse, useCourseStore } from './courseStore.ts';

/** Resolves once the saved courses are listed. The code that reads them loads only if there are any. */
export async function loadCourses(): Promise<void> {
  await loadDocuments();
  if (documentsOf('course').length > 0) await fetchClicked(() => import('./savedCourses.ts'));
  markCoursesLoaded();
}

/** Finds a built-in, unlisted or saved course. */
export function findCourse(id: string): Syllabus | undefined {
  const all = [BUILT_IN_COURSE, ...UNLISTED_COURSES, ...useCourseStore.getState().saved];
  return all.find((course) => course.id === id);
}

/** Returns the course that `section=` names, or else the one that was last chosen. */
export function currentCourse(): Syllabus {
  const { chosen } = useCourseStore.getState();
  return findCourse(useView.getState().section) ?? findCourse(chosen) ?? BUILT_IN_COURSE;
}

/** Makes a course the current one. An unlisted one is current only as long as `section=` names it. */
export function chooseCourse(id: string): void {
  if (UNLISTED_COURSES.some((course) => course.id === id)) return chooseSection(id);
  const { section } = useView.getState();
  if (section !== id && findCourse(section)) chooseSection('');
  rememberCourse(id);
}

/** Moves a saved course to the trash. Its progress stays. */
export function removeCourse(id: string): void {
  deleteDocument('course', id.slice(OWN.length));
}

/** Returns the built-in course and the saved ones. */
export function useCourses(): readonly Syllabus[] {
  const saved = useCourseStore((state) => state.saved);
  return useMemo(() => [BUILT_IN_COURSE, ...saved], [saved]);
}

/** Returns `currentCourse()`, and renders again when it changes. */
export function useCurrentCourse(): Syllabus {
  useView(({ section }) => section);
  return useCourseStore(currentCourse);
}

/** Returns whether the saved courses are listed. Until then, the built-in one stands in for them. */
export function useCoursesLoaded(): boolean {
  return useCourseStore(({ isLoaded }) => isLoaded);
}

followDocuments('course', () => void loadCourses());
void loadCourses();
