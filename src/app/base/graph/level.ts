import type { Level } from './layout.ts';

/** Maximum visible things per level, and the share by which a limit must be crossed. */
export const CARD_MAX = 300;
const TILE_MAX = 1000;
const HYSTERESIS = 0.1;

/** Returns the level for a number of visible machines and Pods, with hysteresis. */
export function nextLevel(now: Level, things: number): Level {
  const card = CARD_MAX * (now === 'card' ? 1 + HYSTERESIS : 1 - HYSTERESIS);
  const tile = TILE_MAX * (now === 'dot' ? 1 - HYSTERESIS : 1 + HYSTERESIS);
  if (things <= card) return 'card';
  return things <= tile ? 'tile' : 'dot';
}
