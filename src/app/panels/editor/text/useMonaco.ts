import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Timer } from '../../../base/kit/Timer.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { whenIdle } from '../../../base/kit/whenIdle.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import type { Handover } from './PlainText.tsx';
import { handover } from './PlainText.tsx';

type MonacoPane = (typeof import('../monaco/MonacoPane.tsx'))['MonacoPane'];

interface Loaded {
  readonly Pane?: MonacoPane;
  readonly from?: Handover | undefined;
}

/** Monaco loads by itself when no story has moved for this long, ms. */
const IDLE_MS = 30_000;

/** Events that begin and end a drag or the composition of a syllable, which a swap would break. */
const BEGINS = ['pointerdown', 'compositionstart'];
const ENDS = ['pointerup', 'pointercancel', 'compositionend'];

/** Returns a function that runs its argument as soon as no gesture is under way. */
function betweenGestures(signal: AbortSignal): (work: () => void) => void {
  let busy = false;
  let waiting: (() => void) | undefined;
  const run = (): void => {
    if (busy || signal.aborted) return;
    waiting?.();
    waiting = undefined;
  };
  const listen = (types: readonly string[], listener: () => void): void =>
    types.forEach((type) => window.addEventListener(type, listener, { capture: true, signal }));
  listen(BEGINS, () => (busy = true));
  listen(ENDS, () => {
    busy = false;
    // The gesture's last input event, or the next syllable's first, follows in the same task.
    pageClock.after(0, run);
  });
  return (work) => {
    waiting = work;
    run();
  };
}

/** Calls `work` once the page has been idle for long. Returns a cancel function. */
function whenLongIdle(work: () => void): () => void {
  const timer = new Timer(pageClock);
  const restart = (): void => {
    timer.set(() => whenIdle(work, IDLE_MS), IDLE_MS);
  };
  restart();
  const stop = usePlayback.subscribe(restart);
  return () => {
    stop();
    timer.clear();
  };
}

/**
 * Provides Monaco once `load` was called or the page was idle; the plain field is used until then.
 * They are swapped in one step, so that no keystroke is lost.
 */
export function useMonaco(): Loaded & { readonly load: () => void } {
  const [loaded, setLoaded] = useState<Loaded>({});
  const [wanted, setWanted] = useState(false);
  const between = useRef<ReturnType<typeof betweenGestures>>(undefined);
  const isLoaded = loaded.Pane !== undefined;
  useEffect(() => {
    if (isLoaded) return undefined;
    const listening = new AbortController();
    between.current = betweenGestures(listening.signal);
    const cancel = whenLongIdle(() => setWanted(true));
    return () => {
      listening.abort();
      cancel();
    };
  }, [isLoaded]);
  useEffect(() => {
    if (!wanted) return;
    fetchLate(() => import('../monaco/MonacoPane.tsx')).then(
      ({ MonacoPane: Pane }) =>
        between.current?.(() => flushSync(() => setLoaded({ Pane, from: handover() }))),
      // The plain field stays, and the next touch tries again.
      () => setWanted(false),
    );
  }, [wanted]);
  return { ...loaded, load: () => setWanted(true) };
}
