import { useEffect } from 'react';

/** Keeps the point that is `y` px below the top of a scrolling picture in its middle. */
export function useFollowingScroll(
  figure: HTMLElement | null,
  y: number | undefined,
  height: number,
): void {
  useEffect(() => {
    if (y !== undefined) figure?.scrollTo({ top: y - height / 2 });
  }, [figure, y, height]);
}
