import { create } from 'zustand';
import { useView } from './viewStore.ts';

/** From this pace on a Pod changes again before the animation of its last change has ended. */
const FAST_PACE = 10;

/** The page is slow from this average time of a picture on, and until it falls below half of it, ms. */
const SLOW_MS = 100;

/** Weight of the newest picture in the average. */
const WEIGHT = 0.2;

/** Reasons to animate less. */
interface Motion {
  readonly fastPace: boolean;
  readonly slowPage: boolean;
}

export const useMotion = create<Motion>(() => ({ fastPace: false, slowPage: false }));

/** Returns whether the map omits its decorative animations: fades, pulses and spinners. */
export const isPlain = (m: Motion = useMotion.getState()): boolean => m.fastPace || m.slowPage;

useView.subscribe(({ pace }, was) => {
  if (pace === was.pace) return;
  useMotion.setState({ fastPace: pace === 'max' || (pace !== 'story' && pace >= FAST_PACE) });
});

let averageMs = 0;

/** Records the time from the receipt of a frame to its paint. One long picture changes nothing. */
export function recordPicture(ms: number): void {
  averageMs += WEIGHT * (Math.min(ms, 3 * SLOW_MS) - averageMs);
  const was = useMotion.getState().slowPage;
  const slowPage = averageMs > (was ? SLOW_MS / 2 : SLOW_MS);
  if (slowPage !== was) useMotion.setState({ slowPage });
}

/** Returns whether the user has asked the system for reduced motion. */
export function prefersLessMotion(): boolean {
  return window.matchMedia('(prefers-reduced-motion: reduce)').matches;
}
