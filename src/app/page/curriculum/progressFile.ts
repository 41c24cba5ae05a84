import type { KnownCourse } from '../../../course/lessons/class/matchCourses.ts';
import { matchCourses } from '../../../course/lessons/class/matchCourses.ts';
import type { Student } from '../../../course/lessons/class/Student.ts';
import type { Renaming } from '../../../course/lessons/course/courseWork.ts';
import { renamedOutline, withCourseKeys } from '../../../course/lessons/course/courseWork.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import type { Progress } from '../../../course/lessons/Progress.ts';
import { writeProgress } from '../../../course/lessons/Progress.ts';
import { useDocuments } from '../../base/documents/documents.ts';
import { download } from '../../base/kit/download.ts';
import { courseOutline } from './catalogue.ts';
import { useCourseStore } from './courseStore.ts';
import { useProgress } from './progress.ts';
import { readSavedCourse } from './readSavedCourse.ts';

/** Returns the saved courses, the current one first. */
export function knownCourses(
  documents = useDocuments.getState(),
  current = useCourseStore.getState().chosen,
): readonly KnownCourse[] {
  const courses = documents.flatMap((document) => {
    const course = document.kind === 'course' && readSavedCourse(document);
    if (!course) return [];
    const { key } = document;
    const items = [...course.items.values()].map(({ head }) => head.id);
    return { id: course.id, key, items, outline: courseOutline({ ...course, id: OWN + key }) };
  });
  return courses.sort((a, b) => Number(OWN + b.key === current) - Number(OWN + a.key === current));
}

/** Returns the progress in a file as this browser records it. */
export function localProgress(file: Student): Progress {
  const { file: _name, courses: _outlines, ...progress } = matchCourses(file, knownCourses());
  return progress;
}

/** Downloads the visitor's progress, with the IDs and outlines of the courses that are not built in. */
export function exportProgress(): void {
  const own = useProgress.getState();
  const name = ['kubarium-progress', own.name.trim()].filter(Boolean).join('-');
  const courses = knownCourses();
  const toId: Renaming = (key) => courses.find((course) => course.key === key)?.id;
  const outlines = courses.map(({ outline }) => renamedOutline(outline, toId));
  download(`${name}.json`, writeProgress(withCourseKeys(own, toId), outlines));
}
