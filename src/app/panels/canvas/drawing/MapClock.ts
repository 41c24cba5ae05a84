import { createContext, use, useEffect, useSyncExternalStore } from 'react';
import { prefersLessMotion } from '../../../base/kit/prefersLessMotion.ts';

/** The cluster's time. It is no fact of the map, because it changes in every frame. */
export interface Clock {
  /** `now` is in µs. */
  readonly read: () => { readonly now: number; readonly running: boolean };
  /** These are missing if the picture shows one moment. Both return a function that stops them. */
  readonly follow?: (listener: () => void) => () => void;
  readonly needEveryFrame?: () => () => void;
  /** Returns whether it runs too fast for decorative animations. */
  readonly isHurried?: () => boolean;
}

/** Returns the clock of a picture that shows one moment. */
export const stoppedAt = (now: number): Clock => ({ read: () => ({ now, running: false }) });

export const MapClock = createContext(stoppedAt(0));

const NEVER = () => () => undefined;
/** Update interval of clock-driven elements under reduced motion, ms. */
const STEP_MS = 1000;

/** Returns a value that depends on the time, and renders again only when it changes. */
export function useAtTime<Value>(valueAt: (now: number) => Value): Value {
  const { read, follow = NEVER } = use(MapClock);
  const current = (): Value => valueAt(read().now);
  return useSyncExternalStore(follow, current, current);
}

/** Calls `write` with the time, now and on each change. Use it for frequent DOM updates that bypass React. */
export function useMoment(write: (now: number) => void): void {
  const { read, follow } = use(MapClock);
  useEffect(() => {
    const isCalm = prefersLessMotion();
    let written = { now: read().now, at: -Infinity };
    write(written.now);
    return follow?.(() => {
      const { now, running } = read();
      const at = performance.now();
      if (now === written.now || (isCalm && running && at - written.at < STEP_MS)) return;
      written = { now, at };
      write(now);
    });
  }, [write, read, follow]);
}
