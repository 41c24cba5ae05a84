import { useLayoutEffect } from 'react';

/** Tells a phone's frame how high the area of a map needs to be, px. With 0, it asks for nothing. */
export function useHeightRequest(map: HTMLElement | null, height: number): void {
  useLayoutEffect(() => {
    const style = height > 0 ? map?.closest<HTMLElement>('.stacked')?.style : undefined;
    style?.setProperty('--map-height', `${height}px`);
    return () => void style?.removeProperty('--map-height');
  }, [map, height]);
}
