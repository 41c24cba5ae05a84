import type { RefObject } from 'react';
import { use, useCallback, useLayoutEffect, useState } from 'react';
import { IsCopied } from '../../../base/draw/IsCopied.ts';
import { prefersLessMotion } from '../../../base/kit/prefersLessMotion.ts';

/** Real time for one simulated µs. */
const MS_PER_US = 16;

/**
 * Shows the moment `now` in each element with `data-us`, its finishing time: `--share` is the part
 * of this time that has passed, `data-going` is set until then, and `[data-count]` shows the µs.
 */
function paint(root: HTMLElement, now: number): void {
  for (const timed of root.querySelectorAll<HTMLElement>('[data-us]')) {
    const share = Math.min(1, now / Number(timed.dataset['us']));
    timed.style.setProperty('--share', String(share));
    timed.toggleAttribute('data-going', share < 1);
    timed.querySelector('[data-count]')!.textContent = share < 1 ? now.toFixed(0) : '';
  }
}

/**
 * Runs the race's clock up to `lastUs`, at first and after `start`. It writes to the DOM below
 * `root`, so React renders only at the start and at the end.
 */
export function useRaceClock(root: RefObject<HTMLElement | null>, lastUs: number) {
  const isCopied = use(IsCopied);
  /** A new object for each run; undefined while the result is shown. */
  const [run, setRun] = useState(() => (isCopied || prefersLessMotion() ? undefined : {}));
  useLayoutEffect(() => {
    const element = root.current;
    if (!run || !element) return undefined;
    const began = performance.now();
    let frame = 0;
    const tick = (): void => {
      const now = (performance.now() - began) / MS_PER_US;
      paint(element, now);
      if (now < lastUs) frame = requestAnimationFrame(tick);
      else setRun(undefined);
    };
    tick();
    return () => {
      cancelAnimationFrame(frame);
      paint(element, Number.MAX_SAFE_INTEGER);
    };
  }, [root, run, lastUs]);
  return {
    running: run !== undefined,
    start: useCallback(() => setRun(prefersLessMotion() ? undefined : {}), []),
    finish: useCallback(() => setRun(undefined), []),
  };
}
