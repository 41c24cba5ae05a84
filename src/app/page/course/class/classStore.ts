import { create } from 'zustand';
import type { Added, Student } from '../../../../lessons/class/Student.ts';
import { sortedByName } from '../../../../lessons/class/Student.ts';

const EMPTY: Added = { students: [], updated: 0, replaced: [] };

/** The students whose files a teacher has opened, and what the last files changed. Nothing of it is stored. */
export const useClass = create<Added>(() => EMPTY);

/** Shows a class after files were added; without one, an empty table. */
export function setClass(added = EMPTY): void {
  useClass.setState(added);
}

/** Gives the students whom the last files replaced their rows back. */
export function keepReplaced(): void {
  useClass.setState((c) => ({
    students: sortedByName([...c.students, ...c.replaced]),
    replaced: [],
  }));
}

/** Removes a student from the class. */
export function removeStudent(student: Student): void {
  useClass.setState((c) => ({ students: c.students.filter((s) => s !== student) }));
}
