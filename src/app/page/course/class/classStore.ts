import { useMemo } from 'react';
import { create } from 'zustand';
import type { ClassRow } from '../../../../course/lessons/class/classRows.ts';
import { classRows } from '../../../../course/lessons/class/classRows.ts';
import type { Added } from '../../../../course/lessons/class/Student.ts';
import { useDocuments } from '../../../base/documents/documents.ts';
import { useCurrentCourse } from '../../curriculum/courses.ts';
import { knownCourses } from '../../curriculum/progressFile.ts';

interface Class extends Added {
  /** The teacher knows that no two students have the same name. */
  readonly mergesByName: boolean;
}

const EMPTY: Class = { files: [], replaced: [], mergesByName: false };

/** The files that a teacher has opened, and what the last ones replaced. Nothing of it is stored. */
export const useClass = create<Class>(() => EMPTY);

/** Returns the rows of the table. They follow the teacher's courses, which may be opened after the files. */
export function useStudents(): readonly ClassRow[] {
  const { files, mergesByName } = useClass();
  const documents = useDocuments();
  const { id } = useCurrentCourse();
  return useMemo(
    () => classRows(files, knownCourses(documents, id), mergesByName),
    [files, documents, id, mergesByName],
  );
}

/** Changes the class; without a change, empties the table. */
export function setClass(change: Partial<Class> = EMPTY): void {
  useClass.setState(change);
}

/** Gives the students whom the last files replaced their rows back. */
export function keepReplaced(): void {
  useClass.setState((c) => ({ files: [...c.files, ...c.replaced], replaced: [] }));
}

/** Removes a student from the class. */
export function removeStudent({ files }: ClassRow): void {
  useClass.setState((c) => ({ files: c.files.filter((file) => !files.includes(file)) }));
}
