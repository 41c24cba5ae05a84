import { create } from 'zustand';
import type { Pace } from '../../../protocol/Pace.ts';
import { useView } from './viewStore.ts';

/** From this pace on a Pod changes again before the animation of its last change has ended. */
const FAST_PACE = 10;

/** The page is slow from this average time of a render on, and until it falls below half of it, ms. */
const SLOW_MS = 100;

/** Weight of the newest render in the average. */
const WEIGHT = 0.2;

/** Whether renders take so long that the page animates less. */
export const useSlowPage = create(() => false);

/** Returns whether a pace is too fast for animations. */
export function isFastPace(pace: Pace): boolean {
  return pace === 'max' || (pace !== 'story' && pace >= FAST_PACE);
}

/** Returns whether the map omits its decorative animations: fades, pulses and spinners. */
export const isPlain = (): boolean => isFastPace(useView.getState().pace) || useSlowPage.getState();

/** Follows `isPlain` in a component. */
export function usePlain(): boolean {
  const isFast = useView((v) => isFastPace(v.pace));
  return useSlowPage() || isFast;
}

let averageMs = 0;

/** Records the time from the receipt of a frame to its paint. One long render changes nothing. */
export function recordRender(ms: number): void {
  averageMs += WEIGHT * (Math.min(ms, 3 * SLOW_MS) - averageMs);
  const was = useSlowPage.getState();
  const slowPage = averageMs > (was ? SLOW_MS / 2 : SLOW_MS);
  if (slowPage !== was) useSlowPage.setState(slowPage, true);
}
