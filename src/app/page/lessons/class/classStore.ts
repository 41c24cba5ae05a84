import { create } from 'zustand';
import type { Student } from '../../../../lessons/class/Student.ts';

/** The students whose files a teacher has opened. They are not stored in the browser. */
export const useClass = create<readonly Student[]>(() => []);

/** Replaces the students of the class. */
export function setStudents(students: readonly Student[]): void {
  useClass.setState(students, true);
}

/** Removes a student from the class. */
export function removeStudent(student: Student): void {
  useClass.setState((all) => all.filter((s) => s !== student), true);
}
