import type { TouchEvent } from 'react';
import { useRef } from 'react';
import type { Point } from '../../base/kit/geometry.ts';
import type { Moves } from './usePresenter.ts';

const SWIPE_MIN_PX = 48;
/** Above this zoom, a finger pans the page. */
const ZOOM_MAX = 1.05;

/** Returns whether dragging sideways already does something in an element or around it. */
function isDraggable(element: Element | null): boolean {
  if (!element) return false;
  const { overflowX, cursor } = getComputedStyle(element);
  const scrolls = /auto|scroll/.test(overflowX) && element.scrollWidth > element.clientWidth + 1;
  const isControl = element.matches('input, textarea, [role=dialog], [role=menu], .presenter-bar');
  return scrolls || isControl || cursor.startsWith('grab') || isDraggable(element.parentElement);
}

/** Returns the handlers with which a swipe to the left moves forward, and one to the right back. */
export function useSwipe({ step, stepBack }: Moves) {
  const start = useRef<Point>(undefined);
  return {
    onTouchStartCapture(event: TouchEvent): void {
      const { touches } = event;
      const target = event.target as Element;
      // Present's map moves its own camera, so one finger swipes there instead of panning.
      const map = target.closest('[data-swipes]');
      const isZoomed = (window.visualViewport?.scale ?? 1) > ZOOM_MAX;
      const counts = touches.length === 1 && !isZoomed && !isDraggable(map ?? target);
      if (counts && map) event.stopPropagation();
      start.current = counts ? [touches[0]!.clientX, touches[0]!.clientY] : undefined;
    },
    onTouchEndCapture({ changedTouches }: TouchEvent): void {
      const from = start.current;
      start.current = undefined;
      if (!from) return;
      const [x, y] = from;
      const { clientX, clientY } = changedTouches[0]!;
      const least = Math.max(SWIPE_MIN_PX, 1.5 * Math.abs(clientY - y));
      if (x - clientX >= least) step();
      else if (clientX - x >= least) stepBack();
    },
  };
}
