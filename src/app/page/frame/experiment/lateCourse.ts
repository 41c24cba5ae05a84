import { late } from '../../../base/kit/late.tsx';

/** Loads the code and texts that an experiment needs as an item of a course. */
export const loadInCourse = async () => (await import('./inCourse.tsx')).inCourse;

export const CourseBar = late(async () => (await loadInCourse()).CourseBar);
export const NextWhenDone = late(async () => (await loadInCourse()).NextWhenDone);
export const BackgroundLink = late(async () => (await loadInCourse()).BackgroundLink);
