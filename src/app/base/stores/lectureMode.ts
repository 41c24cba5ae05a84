import { create } from 'zustand';

/** The minikube profile in which lectures run, beside the visitor's own clusters. */
export const LECTURE_PROFILE = 'lecture-lab';

/** Whether a lecture fills the window (`script`), or waits while the page is used (`live`). */
export const useLectureMode = create<'off' | 'script' | 'live'>(() => 'off');
