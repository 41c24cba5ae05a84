import { director } from '../../../base/stores/Director.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { useApplying } from './applying.ts';
import { useAskedApplies } from './askedApplies.ts';

/** Returns whether an Apply goes on by itself. A paused clock or a deletion may hold it for any time. */
function isAdvancing(): boolean {
  const isHeld = !usePlayback.getState().playing || useApplying.getState().deleting !== '';
  return useAskedApplies.getState().count > 0 && !isHeld;
}

/** Returns whether an Apply was asked for, and its story has not begun. */
export function isApplyStarting(): boolean {
  const { rootBefore } = useAskedApplies.getState();
  return isAdvancing() && usePlayback.getState().story?.root === rootBefore;
}

function waitWhile(holds: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (holds()) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [useAskedApplies, useApplying, usePlayback].map((one) => one.subscribe(check));
    check();
  });
}

/** Resolves when the Apply that was just asked for has something to show. */
export function untilApplyShows(): Promise<void> {
  return waitWhile(isApplyStarting);
}

/** Lets the Applies that were asked for send all their objects, without captions. */
export async function untilApplied(): Promise<void> {
  if (!isAdvancing()) return;
  const release = director.hurry();
  await waitWhile(isAdvancing);
  release();
}
