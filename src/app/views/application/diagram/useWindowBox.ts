import { use, useState } from 'react';
import { PicturePlace } from '../../../base/draw/Place.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { useView } from '../../../base/stores/viewStore.ts';

/**
 * Returns a measured size as it was before the inspector or the dock took a part of it. It follows the window,
 * and is reset when `reason` changes. A lesson's panes count as its window.
 */
export function useWindowBox<Box extends Size>(measured: Box, reason = ''): Box {
  const hasDock = use(PicturePlace).scrolls;
  const isNarrowed = useView(
    ({ selected, dockOpen, presenting }) =>
      !presenting && (selected !== '' || (hasDock && dockOpen)),
  );
  const size = `${measured.width} ${measured.height}`;
  const windowSize = `${window.innerWidth} ${window.innerHeight}`;
  const [kept, keep] = useState({ size, windowSize, reason, box: measured });
  if (kept.size === size && kept.reason === reason) return kept.box;
  // An element is measured a frame after its panel has opened or closed.
  const isSameWindow = kept.windowSize === windowSize && kept.reason === reason;
  const isComparable =
    kept.box.width > 0 &&
    kept.box.height > 0 &&
    Number.isFinite(kept.box.height) === Number.isFinite(measured.height);
  const box = isNarrowed && isSameWindow && isComparable ? kept.box : measured;
  keep({ size, windowSize, reason, box });
  return box;
}
