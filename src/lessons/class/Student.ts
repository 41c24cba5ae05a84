import type { ProgressFile } from '../Progress.ts';

/** The most students of a class. */
export const STUDENTS_MAX = 300;

/** A progress file with its name, which begins with its folder if that was dropped. */
export interface Student extends ProgressFile {
  readonly file: string;
}

/** A class after files were added. */
export interface Added {
  readonly students: readonly Student[];
  /** The number of files whose id and name were in the class already. */
  readonly updated: number;
  /** The rows that files without an id have replaced. They may be those of other students. */
  readonly replaced: readonly Student[];
}

/** Returns a student's name, or that of the file. */
export function studentName({ name, file }: Student): string {
  return name.trim() || file;
}

/** Returns students in the order of the table. */
export function sortedByName(students: readonly Student[]): Student[] {
  return students.toSorted((a, b) =>
    studentName(a).localeCompare(studentName(b), 'ko', { numeric: true }),
  );
}

/** Returns the names that several rows have. */
export function repeatedNames(students: readonly Student[]): readonly string[] {
  const names = students.map((s) => s.name.trim()).filter(Boolean);
  return [...new Set(names.filter((name, i) => names.indexOf(name) < i))];
}

/** Progress only grows under one id, so this orders a student's files by age. */
const amountOf = ({ done, exams, seen, guesses }: Student): number =>
  done.length + exams.length + seen.length + Object.keys(guesses).length;

/** All files without a name are called alike, so only a student's own subfolder identifies one. */
function seemsLater(old: Student, file: Student): boolean {
  if (old.id !== undefined || old.file !== file.file || old.name !== file.name) return false;
  const isNamed = file.name.trim() !== '' || file.file.includes('/');
  return isNamed && old.done.every((key) => file.done.includes(key));
}

/**
 * Adds files to a class. Of those with one id and name, the latest stays. A file without an id
 * replaces at most one of the earlier rows.
 */
export function withStudents(known: readonly Student[], added: readonly Student[]): Added {
  const students = [...known];
  const replaced: Student[] = [];
  let updated = 0;
  for (const file of added) {
    const at = students.findIndex((old, i) =>
      file.id === undefined
        ? old === known[i] && seemsLater(old, file)
        : old.id === file.id && old.name === file.name,
    );
    const old = students[at];
    if (!old) students.push(file);
    else if (amountOf(file) >= amountOf(old) || file.id === undefined) students[at] = file;
    if (old && file.id === undefined) replaced.push(old);
    else if (old) updated++;
  }
  return { students: sortedByName(students), updated, replaced };
}
