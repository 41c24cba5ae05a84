import { createContext, use, useLayoutEffect } from 'react';
import type { Size } from '../kit/geometry.ts';
import type { Fit, Layout, Place } from './fitPicture.ts';
import { fitPicture, PLACES } from './fitPicture.ts';

/** The place of the pictures below it. A frame passes it on in its own units, so frames can be nested. */
export const PicturePlace = createContext<Place>(PLACES.page);

/** Is called for a picture whose box is too small, so that its host can make room. */
export const OnCramped = createContext<(() => void) | undefined>(undefined);

/**
 * Returns the layout and scale of a picture in its place. Use it instead of `PictureFrame` only if the
 * picture applies the scale itself, for example as the size of its type.
 */
export function useFit<L extends Layout>(
  box: Size,
  layouts: readonly L[],
  canScroll = true,
): Fit<L> {
  const { leastText, scrolls } = use(PicturePlace);
  const isMeasured = box.width > 0 && box.height > 0;
  const place = { leastText, scrolls: scrolls && canScroll };
  const fit = isMeasured
    ? fitPicture(box, place, layouts)
    : { layout: layouts[0]!, scale: 1, room: box, overflows: false, isCramped: false };
  const onCramped = use(OnCramped);
  useLayoutEffect(() => {
    if (fit.isCramped) onCramped?.();
  }, [fit.isCramped, onCramped]);
  return fit;
}
