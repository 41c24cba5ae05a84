import type { PodRow } from '../../../protocol/rows.ts';
import { isTroubled } from './arrangePods.ts';
import type { MachineRect } from './layout.ts';

/** Marks across a small rack, and those that fit in all: four rows. */
const ACROSS = 6;
const FIT = 24;
/** Edge length of a mark's slot, and the first slot's offset in the card, px. */
export const TILE_PX = 22;
const LEFT = 8;
const TOP = 29;

/**
 * Returns the Pods that fit into a small rack, in order of arrival. If not all fit, Pods with
 * problems have priority.
 */
export function tilesOf(pods: readonly PodRow[]): readonly PodRow[] {
  if (pods.length <= FIT) return pods;
  const room = FIT - 2;
  const bad: PodRow[] = [];
  const rest: PodRow[] = [];
  for (const p of pods) {
    if (isTroubled(p)) bad.push(p);
    else if (rest.length < room) rest.push(p);
  }
  return (bad.length === 0 ? rest : [...bad, ...rest]).slice(0, room);
}

/** The middle of the nth mark of a machine, in the diagram's pixels. */
export function tileAt(p: MachineRect, n: number): readonly [x: number, y: number] {
  const x = p.x + LEFT + ((n % ACROSS) + 0.5) * TILE_PX;
  return [x, p.y + TOP + (Math.floor(n / ACROSS) + 0.5) * TILE_PX];
}
