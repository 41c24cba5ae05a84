import type { Clock } from './Timer.ts';
import { Timer } from './Timer.ts';

let source: Clock = {
  now: () => performance.now(),
  after(ms, f) {
    const timer = setTimeout(f, ms);
    return () => clearTimeout(timer);
  },
};

/** The clock of every wait in the page. It is the browser's, unless a test injects another one. */
export const pageClock = {
  now: (): number => source.now(),

  /** Calls `f` after `ms`. Returns a function that cancels the call. */
  after: (ms: number, f: () => void): (() => void) => source.after(ms, f),

  /** Calls `f` every `ms`, until the returned function is called. */
  every(ms: number, f: () => void): () => void {
    const timer = new Timer(source);
    const tick = (): void => {
      timer.set(tick, ms);
      f();
    };
    timer.set(tick, ms);
    return () => timer.clear();
  },

  /** Runs all later waits on another clock. */
  inject(clock: Clock): void {
    source = clock;
  },
};
