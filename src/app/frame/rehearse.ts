import { session } from '../session/session.ts';
import { director } from '../stores/Director.ts';
import { usePlayback } from '../stores/playback.ts';

/** Bounds the wait for open requests, which never complete in an unresponsive cluster. */
const STEPS_MAX = 400;
const BETWEEN_MS = 10;

/**
 * Pauses at a hop of the present story, with the hops after it known. Open requests get their
 * responses first, because a seek would cancel them.
 */
export async function rehearse(n: number): Promise<void> {
  director.pause();
  if (!usePlayback.getState().story) return;
  for (let i = 0; i < STEPS_MAX && session.calling; i++) {
    await session.order({ ask: 'step', n: 1, of: 'hop' }).catch(() => undefined);
    await new Promise((resolve) => window.setTimeout(resolve, BETWEEN_MS));
  }
  const hop = usePlayback.getState().story?.hops[n - 1];
  if (hop) director.rehearse(n, hop.at);
}
