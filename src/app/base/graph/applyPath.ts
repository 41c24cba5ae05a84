import type { Rect } from '../kit/geometry.ts';

const BEND = 12;
/** A button further from the map than this is not beside it. */
const REACH = 80;

/**
 * Returns the path from the Apply button to kubectl, in the window's pixels: it turns in the map's
 * left margin. Is '' unless the button is just left of the map and kubectl is within it.
 */
export function applyPath(button: Rect, map: Rect, kubectl: Rect): string {
  const [x0, y0] = [button.x + button.w, button.y + button.h / 2];
  const [x1, y1] = [kubectl.x, kubectl.y + kubectl.h / 2];
  const beside = button.w > 0 && x0 <= map.x && map.x - x0 <= REACH;
  const inside = x1 > map.x && y1 > map.y && y1 < map.y + map.h;
  // Below the map, the line would cross another panel: it follows the editor's border then.
  const x = y0 > map.y + map.h ? map.x : map.x + Math.min((x1 - map.x) * 0.4, 18);
  if (!beside || !inside) return '';
  const r = Math.min(BEND, Math.abs(y1 - y0) / 2, x1 - x, x - x0);
  const turn = r * Math.sign(y1 - y0);
  return `M${x0} ${y0}H${x - r}q${r} 0 ${r} ${turn}V${y1 - turn}q0 ${turn} ${r} ${turn}H${x1}`;
}
