import { create } from 'zustand';

/** The minikube profile in which lectures run, beside the visitor's own clusters. */
export const LECTURE_PROFILE = 'lecture-lab';

type LectureMode = 'off' | 'script' | 'live';

/** Whether a lecture fills the window (`script`), or waits while the page is used (`live`). */
export const useLectureMode = create<LectureMode>(() => 'off');

/** Gives the window to a lecture's script, to the page beside it, or to the page alone. */
export function setLectureMode(mode: LectureMode): void {
  useLectureMode.setState(mode, true);
}
