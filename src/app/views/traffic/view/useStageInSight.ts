import type { RefObject } from 'react';
import { useEffect, useRef } from 'react';
import { useTraffic } from './trafficStore.ts';

/**
 * Returns a ref for the picture's box. A view that is too low for both controls and picture scrolls
 * to it for each request and leg. `scrollIntoView` would also scroll the page around the view.
 */
export function useStageInSight(leg: string): RefObject<HTMLDivElement | null> {
  const stage = useRef<HTMLDivElement>(null);
  const shown = useTraffic((s) => s.whole && `${leg} ${s.quick ? 'run' : s.whole.id}`);
  useEffect(() => {
    const body = stage.current?.closest<HTMLElement>('.traffic-body');
    if (!shown || !body) return;
    const room = body.getBoundingClientRect();
    const { top, bottom } = stage.current!.getBoundingClientRect();
    const hidden = Math.min(top - room.top, Math.max(0, bottom - room.bottom));
    const zoom = room.height / body.offsetHeight;
    body.scrollBy({ top: hidden / zoom });
  }, [shown]);
  return stage;
}
