import { create } from 'zustand';

/** The cluster's clock as the page shows it. It changes with every frame, rows of the cluster do not. */
export interface TimeView {
  /** Virtual time, µs. */
  readonly now: number;
  readonly running: boolean;
  /** Measured virtual seconds per second, when that differs from the pace. */
  readonly reached: number | undefined;
}

export const useTime = create<TimeView>(() => ({ now: 0, running: false, reached: undefined }));

/** The clock as it is now, for code outside of rendering. */
export const readTime = (): TimeView => useTime.getState();

/** Returns the virtual time, µs. */
export const readNow = (): number => readTime().now;
