import type { MapViewport } from './viewport.ts';
import { fitted, ZOOM_MAX } from './viewport.ts';
import type { Layout } from './layout.ts';
import { route } from './route.ts';
import { bodyOf, stationOf } from './stations.ts';
import type { Size } from '../kit/geometry.ts';

/** Margin around the focused area, in diagram pixels. */
const MARGIN = 60;

/** Returns the offset that centres a point, without more than a margin of empty space at an edge. */
function offset(point: number, diagram: number, panel: number): number {
  if (diagram <= panel) return (panel - diagram) / 2;
  return Math.min(MARGIN / 2, Math.max(panel - diagram - MARGIN / 2, panel / 2 - point));
}

/**
 * Returns the viewport that frames the routes between processes, or else the whole diagram. The rows
 * of the machines in `whole` are not cut.
 */
export function viewportOn(
  l: Layout,
  pairs: readonly { readonly from: string; readonly to: string }[],
  { width, height }: Size,
  whole: readonly string[] = [],
): MapViewport {
  const xs: number[] = [];
  const ys: number[] = [];
  for (const { from, to } of pairs) {
    for (const [x, y] of route(l, from, to)?.points ?? []) {
      xs.push(x);
      ys.push(y);
    }
    for (const s of [stationOf(l, from), stationOf(l, to)]) {
      if (!s) continue;
      xs.push(s.x, s.x + s.w);
      ys.push(s.y, s.y + s.h);
      const place = l.places.get(s.machine);
      if (!place || place.controlPlane) continue;
      // A worker is shown down to the middle of its water, where a single Pod is.
      const water = bodyOf(place, l);
      ys.push(water.y + water.h / 2);
    }
  }
  if (xs.length === 0) return fitted(l, width, height);
  for (const { y, h } of whole.flatMap((name) => l.places.get(name) ?? [])) {
    xs.push(MARGIN, l.width - MARGIN);
    ys.push(y, y + h);
  }
  const [x0, x1] = [Math.min(...xs) - MARGIN, Math.max(...xs) + MARGIN];
  const [y0, y1] = [Math.min(...ys) - MARGIN, Math.max(...ys) + MARGIN];
  const least = fitted(l, width, height).zoom;
  const zoom = Math.max(least, Math.min(width / (x1 - x0), height / (y1 - y0), ZOOM_MAX));
  return {
    x: offset(((x0 + x1) / 2) * zoom, l.width * zoom, width),
    y: offset(((y0 + y1) / 2) * zoom, l.height * zoom, height),
    zoom,
  };
}
