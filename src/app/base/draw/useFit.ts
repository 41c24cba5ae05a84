import { createContext, use, useLayoutEffect } from 'react';
import type { Size } from '../kit/geometry.ts';
import type { Fit, Layout } from './fitPicture.ts';
import { fitPicture } from './fitPicture.ts';
import { PicturePlace } from './Place.ts';

/** Is called for a picture whose box is too small, so that its host can enlarge it. */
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
  const place = use(PicturePlace);
  const isMeasured = box.width > 0 && box.height > 0;
  const fit = isMeasured
    ? fitPicture({ ...place, box, scrolls: place.scrolls && canScroll }, layouts)
    : { layout: layouts[0]!, scale: 1, box, overflows: false, isCramped: false };
  const onCramped = use(OnCramped);
  useLayoutEffect(() => {
    if (fit.isCramped) onCramped?.();
  }, [fit.isCramped, onCramped]);
  return fit;
}
