import { useEffect, useEffectEvent, useRef } from 'react';
import { pageClock } from './pageClock.ts';
import type { Clock } from './Timer.ts';

/** How long a notice that only informs is shown, ms. */
const NOTICE_MS = 12_000;

const TICK_MS = 500;

/** Closes a notice after `ms` in which it was neither hovered nor focused, and the tab was visible. Returns how to stop. */
export function closeWhenRead(
  notice: Element,
  close: () => void,
  ms: number,
  clock: Clock,
): () => void {
  let left = ms;
  const tick = (): void => {
    const isHeld = notice.ownerDocument.hidden || notice.matches(':hover, :focus-within');
    left = isHeld ? ms : left - TICK_MS;
    if (left > 0) cancel = clock.after(TICK_MS, tick);
    else close();
  };
  let cancel = clock.after(TICK_MS, tick);
  return () => cancel();
}

/**
 * Returns the `ref` of a notice that goes away while `news` is truthy; other news starts the time again.
 * Warnings and questions must stay, and so must a notice with a button that exists nowhere else.
 */
export function useCloseWhenRead<Notice extends Element>(
  news: unknown,
  onClose: (() => void) | undefined,
  ms = NOTICE_MS,
) {
  const ref = useRef<Notice>(null);
  const close = useEffectEvent(() => onClose?.());
  useEffect(() => {
    return news && ref.current
      ? closeWhenRead(ref.current, () => close(), ms, pageClock)
      : undefined;
  }, [news, ms]);
  return ref;
}
