import type { TaskStatus } from '../../../course/lessons/Attempt.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { Timer } from '../../base/kit/Timer.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { usePlayer } from './playerStore.ts';

/** A wait is watched for this long, and the rest of it is skipped, ms. */
const WATCHED_MS = 8000;

const isWait = ({ phase }: TaskStatus): boolean => phase === 'waiting' || phase === 'holding';

/** Fast-forwards the long waits at ×1, except in tasks that are there to be watched. Returns how to stop. */
export function skipLongWaits(
  fastForward: (goesOn: (status: TaskStatus) => boolean) => unknown,
  isWatched: (index: number) => boolean,
): () => void {
  const timer = new Timer(pageClock);
  const skip = (): void => {
    const { status, forwarding, solving } = usePlayer.getState();
    if (!status || forwarding || isWatched(status.index)) return;
    const isRunning = usePlayback.getState().playing && !readCluster().past?.inPast;
    if (isRunning && !solving && useView.getState().pace === 1)
      fastForward((now) => isWait(now) && usePlayback.getState().playing);
    else timer.set(skip, WATCHED_MS);
  };
  return usePlayer.subscribe(({ status }) => {
    if (!status || !isWait(status)) timer.clear();
    else if (!timer.running) timer.set(skip, WATCHED_MS);
  });
}
