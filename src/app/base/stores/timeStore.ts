import { create } from 'zustand';
import type { Frame } from '../../../protocol/messages.ts';

/** The cluster's clock as the page shows it. It changes with every frame, rows of the cluster do not. */
export interface TimeView {
  /** Virtual time, µs. */
  readonly now: number;
  readonly running: boolean;
  /** Measured virtual seconds per second, when that differs from the pace. */
  readonly reached: number | undefined;
  /** Only the time has changed with the last frame. */
  readonly unchanged?: boolean | undefined;
}

export const useTime = create<TimeView>(() => ({
  now: 0,
  running: false,
  reached: undefined,
}));

/** The clock as it is now, for code outside of rendering. */
export const readTime = (): TimeView => useTime.getState();

/** Returns the virtual time, µs. */
export const readNow = (): number => readTime().now;

/** Takes the clock of a frame. */
export function showClock({ now, running, reached, unchanged }: Pick<Frame, keyof TimeView>): void {
  useTime.setState({ now, running, reached, unchanged });
}

/** Moves the shown time ahead of the frames, µs. */
export function advanceClock(now: number): void {
  if (now > readNow()) useTime.setState({ now, unchanged: false });
}

/** Shows that the clock stands, because no frame will come. */
export function haltClock(): void {
  useTime.setState({ running: false });
}

/** Notifies the clock's listeners although no time has passed. */
export function refreshClock(): void {
  useTime.setState({ ...readTime() });
}
