import { course, firstEdition, formerCourses, items } from 'virtual:syllabus';
import { resolveCourse } from '../../../course/lessons/course/resolveCourse.ts';
import type { CourseItem, Syllabus } from '../../../course/lessons/course/Syllabus.ts';

/** Every built-in lecture, experiment and lesson, by key. */
export const BUILT_IN_ITEMS: ReadonlyMap<string, CourseItem> = new Map(
  items.map((item) => [item.key, item]),
);

const library = { items: BUILT_IN_ITEMS, chapters: [] };

const current = resolveCourse(course, library);
const first = resolveCourse(firstEdition, library).chapters;

/** The course that comes with the page. */
export const BUILT_IN_COURSE: Syllabus = {
  ...current,
  chapters: current.chapters.map((chapter) => ({
    ...chapter,
    firstEdition: first.find(({ id }) => id === chapter.id),
  })),
};

/** The built-in courses of earlier releases. Only their links lead to them. */
export const UNLISTED_COURSES = formerCourses.map((file) => resolveCourse(file, library));
