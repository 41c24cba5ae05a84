import type { Rect } from '../kit/geometry.ts';
import { textWidth } from '../kit/textWidth.ts';
import type { MachineRect } from './layout.ts';
import { FITTING_H, NO_FITTINGS } from './MachineInput.ts';

/** The parts below a machine's name, from top to bottom. A fitting without a box is a mark beside the name. */
export interface TankParts {
  readonly cells?: Rect | undefined;
  readonly tag?: Rect | 'head' | undefined;
  readonly lids?: Rect | undefined;
  /** Where its Pods are. */
  readonly water: Rect;
  /** Where its disks are. */
  readonly floor?: Rect | undefined;
}

/** The heights of the cells: with a line of figures for each resource, with one line, and with none. */
export const CELLS_H = { full: 30, slim: 16, bare: 5 } as const;
/** The height of a fitting in a roomy tank, and of a disk that has a line for its claim. */
const ROOMY_FITTING_H = 24;
export const TALL_DISK_H = 46;
/** The water for one row of Pods, and for two. */
const ONE_ROW_H = 22;
const TWO_ROWS_H = 50;
/** The width of the mark and the gaps in a card's head. */
const AROUND_NAME_W = 30;

function hasTagInHead({ name, compact, narrow, fittings }: MachineRect, width: number): boolean {
  const free = width - AROUND_NAME_W - textWidth(name, compact ? 14 : 15);
  return !narrow && (fittings?.tagWidth ?? 0) <= free;
}

function countRows(place: MachineRect, width: number): number {
  const { tagWidth, lids, disks } = place.fittings ?? NO_FITTINGS;
  return lids + Math.min(disks, 1) + (tagWidth > 0 && !hasTagInHead(place, width) ? 1 : 0);
}

/** Returns whether an area has room for a machine's cells, all its fittings and a row of Pods. */
export function holdsFittings(place: MachineRect, body: Rect, cellsHeight: number): boolean {
  return body.h - cellsHeight - 3 - countRows(place, body.w) * FITTING_H >= ONE_ROW_H + 4;
}

/** Divides the area below a machine's name. Where it is too low, lids come first, then labels, then disks. */
export function divideTank(place: MachineRect, body: Rect, cellsHeight: number): TankParts {
  if (place.aside) return { water: body };
  const { tagWidth, lids, disks } = place.fittings ?? NO_FITTINGS;
  const top = body.y + cellsHeight + 3;
  let left = body.y + body.h - top;
  const isRoomy = left - countRows(place, body.w) * ROOMY_FITTING_H >= TWO_ROWS_H;
  const row = isRoomy ? ROOMY_FITTING_H : FITTING_H;
  const take = (height: number, kept = ONE_ROW_H): number => {
    if (left - height < kept) return 0;
    left -= height;
    return height;
  };
  const box = (y: number, h: number) => (h > 0 ? { ...body, y, h } : undefined);
  const inHead = hasTagInHead(place, body.w);
  const lidsH = take(lids * row);
  const tagH = tagWidth > 0 && !inHead ? take(FITTING_H + (isRoomy ? 2 : 0)) : 0;
  const floorH = disks && (take(disks === 1 ? TALL_DISK_H : disks * row, TWO_ROWS_H) || take(row));
  const y = top + tagH + lidsH;
  return {
    cells: box(body.y, cellsHeight),
    tag: inHead ? 'head' : box(top, tagH),
    lids: box(top + tagH, lidsH),
    water: { ...body, y, h: left },
    floor: box(y + left, floorH),
  };
}

/** Divides a low, wide tank: cells, labels and lids are below its `head`, and the water is beside them. */
export function divideSideways(place: MachineRect, head: Rect, isBar: boolean): TankParts {
  const { tagWidth, lids, disks } = (!isBar && place.fittings) || NO_FITTINGS;
  const x = head.x + head.w + 4;
  const water = { x, y: 3, w: place.w - x - 3, h: place.h - 6 - (disks && FITTING_H) };
  const cells = { ...head, y: head.y + head.h, h: CELLS_H[isBar ? 'bare' : 'slim'] };
  const below = (box: Rect, gap: number, rows: number) =>
    rows > 0 ? { ...box, y: box.y + box.h + gap, h: rows * FITTING_H } : undefined;
  const tag = below(cells, 2, Math.sign(tagWidth));
  return {
    water,
    cells,
    tag,
    lids: below(cells, 2 + (tag?.h ?? 0), lids),
    floor: below(water, 0, Math.sign(disks)),
  };
}
