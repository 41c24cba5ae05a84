import { useEffectEvent, useLayoutEffect } from 'react';
import type { EscapeLevel } from './escapeStack.ts';
import { closeOnEscape } from './escapeStack.ts';

/**
 * Keeps a component on the stack of things that Escape closes, while `close` is a function.
 * Passing another function does not change its place there.
 */
export function useEscape(close: (() => void) | false | undefined, level?: EscapeLevel): void {
  const isOpen = Boolean(close);
  const onEscape = useEffectEvent(() => close && close());
  // A passive effect would leave a moment in which the thing is visible and Escape misses it.
  useLayoutEffect(() => {
    return isOpen ? closeOnEscape(() => onEscape(), level) : undefined;
  }, [isOpen, level]);
}
