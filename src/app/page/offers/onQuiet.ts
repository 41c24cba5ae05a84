import { pageClock } from '../../base/kit/pageClock.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { director } from '../../base/stores/Director.ts';
import { usePlayback } from '../../base/stores/playback.ts';

/** The story is quiet when it plays and has not moved for this long, ms. */
const QUIET_MS = 700;

/** Calls `work` repeatedly while the story is quiet, until the signal aborts. */
export function onQuiet(work: () => void, signal: AbortSignal): void {
  const position = (): string => {
    const { story, shown } = usePlayback.getState();
    return `${story?.root} ${shown}`;
  };
  let before = '';
  const stop = pageClock.every(QUIET_MS, () => {
    const { playing, reading, travels, seeking } = usePlayback.getState();
    const moves = reading || travels || seeking !== 0 || director.scenes.holds;
    const isStill = playing && !moves && !useApplying.getState().pending;
    const now = isStill ? position() : '';
    if (now !== '' && now === before) work();
    before = now;
  });
  signal.addEventListener('abort', stop);
}

/** Resolves when the story is quiet. */
export function quiet(): Promise<void> {
  const waiting = new AbortController();
  return new Promise((resolve) => {
    onQuiet(() => {
      waiting.abort();
      resolve();
    }, waiting.signal);
  });
}
