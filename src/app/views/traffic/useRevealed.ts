import type { RefObject } from 'react';
import { useEffect, useRef } from 'react';

/**
 * Returns a ref for the content of a `details` at the end of a scrolling box. It scrolls that box
 * alone, because `scrollIntoView` would also scroll the page around a block.
 */
export function useRevealed(): RefObject<HTMLDivElement | null> {
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = content.current!.closest('details')?.parentElement;
    if (!box) return;
    const below = content.current!.getBoundingClientRect().top - box.getBoundingClientRect().top;
    const zoom = box.getBoundingClientRect().height / box.offsetHeight;
    box.scrollBy({ top: below / zoom - box.clientHeight / 3 });
  }, []);
  return content;
}
