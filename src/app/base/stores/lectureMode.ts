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

interface LeftSlide {
  /** Its file is then in the editor. */
  readonly hasFile: boolean;
  /** Its picture has the workers without the control plane. */
  readonly isOfWorkers: boolean;
  /** Its moment, µs. */
  readonly at: number;
}

/** The slide that was left for live use. */
export const useLeftSlide = create<LeftSlide>(() => ({
  hasFile: false,
  isOfWorkers: false,
  at: 0,
}));

/** Gives the window to the page, while the lecture waits. */
export function beginLiveUse(slide: LeftSlide): void {
  useLeftSlide.setState(slide);
  setLectureMode('live');
}

/** The place in the page's bar for the way back to the lecture. */
export const useLiveSlot = create<HTMLElement | null>(() => null);

/** Offers that place; null withdraws it. */
export function setLiveSlot(slot: HTMLElement | null): void {
  useLiveSlot.setState(slot, true);
}

type Reading = 'off' | 'article' | 'slides';

/** Whether the lecture is read as an `article`, or its reader has opened the `slides` for a while. */
export const useReading = create<Reading>(() => 'off');

/** Chooses what the script of a lecture looks like. */
export function setReading(reading: Reading): void {
  useReading.setState(reading, true);
}

/** Returns whether an article fills the window. */
export function showsArticle(): boolean {
  return useReading.getState() === 'article' && useLectureMode.getState() === 'script';
}
