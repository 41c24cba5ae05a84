import { useEffect, useState } from 'react';
import type { Size } from './geometry.ts';

/** Width and height of an element, live. */
export function useSize(el: HTMLElement | null): Size {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useEffect(() => {
    if (!el) return;
    // An observer reports only when its own window draws, and the element can be in a second one.
    const { ResizeObserver } = el.ownerDocument.defaultView ?? window;
    const observer = new ResizeObserver(() => {
      setSize({ width: el.clientWidth, height: el.clientHeight });
    });
    observer.observe(el);
    return () => observer.disconnect();
  }, [el]);
  return size;
}
