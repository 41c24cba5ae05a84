import { create } from 'zustand';

/** A line of the active file whose field a numbered note in a picture names. */
export interface NoteMark {
  readonly line: number;
  /** `2`, or `2 3` for several notes. */
  readonly numbers: string;
}

/** The marked lines, in the order of the notes. */
export const useNoteMarks = create<readonly NoteMark[]>(() => []);

/** Replaces the marks in the active file. */
export function setNoteMarks(marks: readonly NoteMark[]): void {
  useNoteMarks.setState(marks, true);
}
