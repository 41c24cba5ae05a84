import type { Size } from '../kit/geometry.ts';

/** A viewport of the diagram: its offset in pixels of the panel, and how large it is. */
export interface MapViewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** Maximum zoom, even for a small target. */
export const ZOOM_MAX = 2;

/**
 * Returns the size to lay a diagram out in. A panel that is larger than `plenty` both ways gets a
 * smaller diagram, which `fitted` then enlarges with its print.
 */
export function layoutBoxIn(panel: Size, plenty: Size): Size {
  const scale = Math.min(panel.width / plenty.width, panel.height / plenty.height, ZOOM_MAX);
  if (scale <= 1) return panel;
  return { width: Math.floor(panel.width / scale), height: Math.floor(panel.height / scale) };
}

/** Centres the diagram in a panel; shows its top left where it does not fit at the zoom `least`. */
export function fitted(l: Size, width: number, height: number, least = 0.05): MapViewport {
  const zoom = Math.max(least, Math.min(width / l.width, height / l.height, ZOOM_MAX));
  return {
    x: Math.max(0, Math.round((width - l.width * zoom) / 2)),
    y: Math.max(0, Math.round((height - l.height * zoom) / 2)),
    zoom,
  };
}
