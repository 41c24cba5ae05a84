import { FITTING_H, NO_FITTINGS } from './MachineInput.ts';
import type { WorkerRows } from './workerRows.ts';

/**
 * The forms in which workers are packed between the API line at the left and the Pod network at the
 * right, with their smallest and largest sizes: a phone's stack, tiles and bars.
 */
export const PACKINGS = {
  stack: { w: [300, 560], h: [36, 170] },
  tiles: { w: [128, 240], h: [66, 150] },
  bars: { w: [136, 220], h: [26, 30] },
} as const;

export type Packing = keyof typeof PACKINGS;

const TILES_FROM = 7;
const BARS_FROM = 25;
/** The room above a row for the names of its zones, and in a stack for the agents too. */
export const HEADING_H = 18;
/** The width that the agents and the pencil take of a stacked tank's heading. */
export const AGENTS_W = 222;
/** In a stack, a branch of the API line runs this far above its tank, clear of the names of the zone and the node. */
export const BRANCH_RISE = HEADING_H - 1;
/** The Pod network meets a worker this far above its lower edge. */
export const CNI_RISE = 6;
const ROW_GAP = 7;
/** Spare height first widens the gap above each row by up to this much. */
export const EXTRA_GAP = 4;

/** Returns how so many workers are packed; undefined if their tanks stand side by side. */
export function packingFor(
  workers: number,
  narrow: boolean,
  fullTanks = false,
): Packing | undefined {
  if (workers >= TILES_FROM && !fullTanks) return workers >= BARS_FROM ? 'bars' : 'tiles';
  return narrow && workers > 0 ? 'stack' : undefined;
}

/** Returns whether a row is in one zone with all of the row above, and so shares its heading. */
export function sharesHeading(rows: WorkerRows, row: number): boolean {
  const above = rows[row - 1];
  return !!above && [...above, ...rows[row]!].every(({ zone }) => zone === above[0]!.zone);
}

/** Returns the gap above each row, and its least height. A stacked tank grows with its fittings. */
export function packedHeights(rows: WorkerRows, packing: Packing) {
  const [least] = PACKINGS[packing].h;
  return rows.map(([first], row) => {
    if (packing !== 'stack')
      return { gap: ROW_GAP + (sharesHeading(rows, row) ? 0 : HEADING_H), h: least };
    const { tagWidth, lids, disks } = first!.fittings ?? NO_FITTINGS;
    return {
      gap: HEADING_H,
      h: least + FITTING_H * (Math.sign(tagWidth) + lids || Math.sign(disks)),
    };
  });
}

export function packedHeight(rows: WorkerRows, packing: Packing): number {
  return packedHeights(rows, packing).reduce((sum, { gap, h }) => sum + gap + h, 0);
}
