import { likelyFirstGuess, mergeGuesses, mergeProgress } from '../Progress.ts';
import type { KnownCourse } from './matchCourses.ts';
import { coursesInFiles, matchCourses } from './matchCourses.ts';
import type { Student } from './Student.ts';
import { filesByStudent, studentName } from './Student.ts';

/** All that one student has handed in. `file` is the name of the file with the most tasks. */
export interface ClassRow extends Student {
  readonly files: readonly Student[];
}

/** The table must not depend on the order in which the teacher opens the files. */
function inFixedOrder(files: readonly Student[]): readonly Student[] {
  return files
    .map((file) => ({ file, text: JSON.stringify(file) }))
    .sort((a, b) => b.file.done.length - a.file.done.length || (a.text < b.text ? -1 : 1))
    .map(({ file }) => file);
}

function rowOf(files: readonly Student[], courses: readonly KnownCourse[]): ClassRow {
  const matched = inFixedOrder(files).map((file) => matchCourses(file, courses));
  return {
    ...matched.reduce((sum, file) => ({ ...sum, ...mergeProgress(sum, file) })),
    name: matched.map(({ name }) => name.trim()).sort((a, b) => b.length - a.length)[0]!,
    guesses: mergeGuesses(
      matched.flatMap(({ guesses }) => Object.entries(guesses)),
      likelyFirstGuess,
    ),
    courses: matched.flatMap((file) => file.courses),
    files,
  };
}

/** Merges the files of each student, and sorts the students by name. */
export function classRows(
  files: readonly Student[],
  known: readonly KnownCourse[],
  byName = false,
): readonly ClassRow[] {
  const ordered = inFixedOrder(files);
  const courses = [...known, ...coursesInFiles(ordered, known)];
  return filesByStudent(ordered, byName)
    .map((own) => rowOf(own, courses))
    .sort((a, b) => studentName(a).localeCompare(studentName(b), 'ko', { numeric: true }));
}
