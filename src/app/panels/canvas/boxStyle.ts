import type { CSSProperties } from 'react';
import type { Box } from '../../base/graph/layout.ts';

/** Returns the style that gives an absolutely positioned element a box's place and size. */
export function boxStyle({ x, y, w, h }: Box): CSSProperties {
  return { left: x, top: y, width: w, height: h };
}
