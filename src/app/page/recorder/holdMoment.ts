import { pageClock } from '../../base/kit/pageClock.ts';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useTime } from '../../base/stores/timeStore.ts';

const HOLD_MAX_MS = 30_000;
/** Recording a slide moves the clock by a few microseconds. */
const TOLERANCE_US = 10;

const holds = new Set<AbortController>();
let resumes = false;

/** Pauses the cluster until the result is aborted. That also happens if the clock is moved, or after a time limit. */
export function holdMoment(at: number): AbortController {
  const hold = new AbortController();
  holds.add(hold);
  if (usePlayback.getState().playing) {
    resumes = true;
    director.pause();
  }
  // A running cluster stops only when the pause reaches the worker.
  let stopped = Infinity;
  session.order({ ask: 'now' }).then(
    (ms) => (stopped = ms * 1000),
    () => hold.abort(),
  );
  const unsubscribe = useTime.subscribe(({ now }) => {
    const shown = Math.min(now, session.now);
    if (session.now < at - TOLERANCE_US || shown > stopped + TOLERANCE_US) hold.abort();
  });
  const cancel = pageClock.after(HOLD_MAX_MS, () => hold.abort());
  hold.signal.addEventListener('abort', () => {
    unsubscribe();
    cancel();
    holds.delete(hold);
    // The director may be in the middle of showing a frame.
    queueMicrotask(resume);
  });
  return hold;
}

function resume(): void {
  if (!resumes || holds.size > 0) return;
  resumes = false;
  director.play();
}

/** Ends every hold, because the page's cluster is needed for something else. */
export function releaseMoments(): void {
  for (const hold of holds) hold.abort();
}
