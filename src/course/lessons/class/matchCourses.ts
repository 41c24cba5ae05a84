import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { Renaming } from '../course/courseWork.ts';
import { renamedOutline, withCourseKeys } from '../course/courseWork.ts';
import { OWN } from '../course/Syllabus.ts';
import type { Outline, ProgressFile } from '../Progress.ts';
import { isNumberedCopy } from './unusedId.ts';

/** A course for which the work in a progress file can count. */
export interface KnownCourse {
  /** The ID that its author gave it. */
  readonly id: string;
  /** The name under which this browser records work in it. */
  readonly key: string;
  readonly outline: Outline;
  /** The IDs of its own lessons, lectures and experiments. */
  readonly items: readonly string[];
}

const withoutCourse = (task: string): string => task.slice(task.indexOf('/') + 1);

/** The course may have grown since the copy was made, and if `mayBeRenamed`, have another title. */
function isOutlineOf(course: Outline, copy: Outline, mayBeRenamed: boolean): boolean {
  const hasTitle = equalJson(course.title, copy.title);
  return copy.lessons.every(({ id, title, tasks }) => {
    const lesson = course.lessons.find((each) => each.id === id);
    const known = new Set(lesson?.tasks.map(withoutCourse));
    return (
      (hasTitle || (mayBeRenamed && equalJson(lesson?.title, title))) &&
      tasks.every((task) => known.has(withoutCourse(task)))
    );
  });
}

/** Release 1.3.0 gave an updated course a numbered ID, in the browsers of both students and teachers. */
function coursesNamed(id: string, file: ProgressFile, known: readonly KnownCourse[]) {
  const isUnknown = known.every((course) => course.id !== id);
  const outlines = file.courses.filter((outline) => outline.id === OWN + id);
  const hasTasks = file.done.some((task) => task.startsWith(`${id}/`));
  return known.filter((course) => {
    if (course.id === id) return true;
    if (!isNumberedCopy(id, course.id) && !isNumberedCopy(course.id, id)) return false;
    // A file has no outline until a lesson is begun.
    if (outlines.length === 0) return isUnknown && !hasTasks;
    return outlines.some((outline) => isOutlineOf(course.outline, outline, isUnknown));
  });
}

/** Returns a progress file under the keys of the known courses. The first that has an item gets its work. */
export function matchCourses<F extends ProgressFile>(file: F, known: readonly KnownCourse[]): F {
  const named = new Map<string, readonly KnownCourse[]>();
  const rename: Renaming = (id, item) => {
    const courses = named.get(id) ?? coursesNamed(id, file, known);
    named.set(id, courses);
    const owner = courses.find(({ items }) => item === '' || items.includes(item));
    return (owner ?? courses.find((course) => course.id === id))?.key;
  };
  const courses = file.courses.map((outline) => renamedOutline(outline, rename));
  return { ...withCourseKeys(file, rename), courses };
}

/** Returns the courses that only the students' files describe, without their numbered copies. */
export function coursesInFiles(
  files: readonly ProgressFile[],
  known: readonly KnownCourse[],
): readonly KnownCourse[] {
  const outlines = files.flatMap(({ courses }) => courses);
  const distinct = new Map(outlines.map((outline) => [JSON.stringify(outline), outline]));
  const all = [...distinct.values()].map((outline) => {
    const id = outline.id.slice(OWN.length);
    return { id, key: id, outline, items: outline.lessons.map((lesson) => lesson.id) };
  });
  const ids = [...new Set([...known, ...all].map(({ id }) => id))];
  return all.filter(({ id }) => !ids.some((other) => isNumberedCopy(id, other)));
}
