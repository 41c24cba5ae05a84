import { create } from 'zustand';
import { NO_MARKS, type PodMarks } from '../drawing/PodMarks.ts';

/** The marks of the live map's Pods. */
export const useLiveMarks = create(() => NO_MARKS);

/** Marks the Pods of the live map. Returns how to remove the marks. */
export function markPods(marks: PodMarks): () => void {
  useLiveMarks.setState(marks, true);
  return () => useLiveMarks.setState(NO_MARKS, true);
}
