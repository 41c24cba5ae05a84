import { create } from 'zustand';
import { pageClock } from '../../base/kit/pageClock.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { applyActive } from '../../panels/editor/apply/applying.ts';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import type { Playback } from '../../base/stores/playback.ts';
import { usePlayback } from '../../base/stores/playback.ts';

/** Bounds the wait for open requests, which never complete in an unresponsive cluster. */
const STEPS_MAX = 400;
const BETWEEN_MS = 10;

/** Is true while a presentation computes its story, during which later hops must not show. */
export const usePreparing = create(() => false);

let preparations = 0;

/** Resolves once the playback's state passes a test. */
function playbackWith(test: (p: Playback) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (test(usePlayback.getState())) return resolve();
    const stop = usePlayback.subscribe((p) => {
      if (!test(p)) return;
      stop();
      resolve();
    });
  });
}

/** Counts some work as a part of the preparation. */
export async function whilePreparing(work: () => Promise<void>): Promise<void> {
  usePreparing.setState(++preparations > 0, true);
  await work();
  usePreparing.setState(--preparations > 0, true);
}

/** Pauses at the first hop of the story, with the others known. */
export function prepareStory(): Promise<void> {
  return whilePreparing(async () => {
    director.pause();
    await session.caughtUp().catch(reportFailure);
    await rehearse(1);
    await playbackWith((p) => p.seeking === 0);
  });
}

/** Applies the open file, and prepares its story. */
export async function presentFile(): Promise<void> {
  const applied = applyActive();
  director.step();
  await Promise.race([applied, playbackWith((p) => p.lit > 0)]);
  await prepareStory();
}

/**
 * Pauses at a hop of the present story, with the hops after it known. Open requests get their
 * responses first, because a seek would cancel them.
 */
export async function rehearse(n: number): Promise<void> {
  director.pause();
  if (!usePlayback.getState().story) return;
  for (let i = 0; i < STEPS_MAX && session.calling; i++) {
    await session.order({ ask: 'step', n: 1, of: 'hop' }).catch(reportFailure);
    await new Promise<void>((resolve) => pageClock.after(BETWEEN_MS, resolve));
  }
  const hop = usePlayback.getState().story?.hops[n - 1];
  if (hop) director.rehearse(n, hop.at);
}
