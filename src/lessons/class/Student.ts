import type { ProgressFile } from '../Progress.ts';

/** The most students of a class. */
export const STUDENTS_MAX = 300;

/** A progress file with its name. */
export interface Student extends ProgressFile {
  readonly file: string;
}

/** Without a name, files of different students may be called alike: only an equal one is the same. */
function isSame(a: Student, b: Student): boolean {
  if (a.file !== b.file || a.name !== b.name) return false;
  return a.name === '' ? a.done.join() === b.done.join() : a.done.every((k) => b.done.includes(k));
}

/** Returns a student's name, or that of the file. */
export function studentName({ name, file }: Student): string {
  return name.trim() || file;
}

/** Returns a class with more students, sorted by name. A later file of a student replaces the earlier one. */
export function withStudents(known: readonly Student[], added: readonly Student[]): Student[] {
  return [...known.filter((old) => !added.some((s) => isSame(old, s))), ...added].sort((a, b) =>
    studentName(a).localeCompare(studentName(b), 'ko', { numeric: true }),
  );
}
