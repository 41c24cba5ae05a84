import { graded } from './graded.ts';
import type { MachineInput } from './MachineInput.ts';
import type { Packing } from './packing.ts';
import { packedHeight, PACKINGS } from './packing.ts';
import type { WorkerRows } from './workerRows.ts';
import { splitsZone, workerRows } from './workerRows.ts';

/** What has to be placed, and the panel's size. */
export interface Demand {
  readonly masters: number;
  readonly workers: readonly MachineInput[];
  readonly packing: Packing | undefined;
  /** Workers are tiles of a fixed size. */
  readonly tiles: boolean;
  /** Control-plane cards need a row for Pods. */
  readonly guests: boolean;
  /** There is no band for the control plane. */
  readonly folded: boolean;
  readonly narrow: boolean;
  /** The narrow form has slim tanks side by side. */
  readonly abreast: boolean;
  readonly details: boolean;
  readonly width: number;
  readonly height: number;
}

/** Horizontal distances: margins, the bands' gutter and right padding, and the gap between cards. */
type Across = Readonly<Record<'left' | 'right' | 'gutter' | 'pad' | 'gap', number>>;

/**
 * Vertical distances from top to bottom: the margin, a band's edge to its cards (`above`, `pad`), a
 * control-plane card, a band to the API line and to the Pod network, and the margin below that.
 */
type Down = Readonly<
  Record<'top' | 'above' | 'master' | 'pad' | 'toApi' | 'aboveWorkers' | 'toData' | 'foot', number>
>;

/** The picture's size, its rows and columns of workers, and the distances between its parts. */
export interface Grid {
  readonly narrow: boolean;
  readonly columns: number;
  readonly rows: WorkerRows;
  readonly packing: Packing | undefined;
  readonly leastHeight: number;
  readonly width: number;
  readonly height: number;
  readonly across: Across;
  readonly down: Down;
  /** The height of a zone's name below its cards; 0 if it is not there. */
  readonly trayFoot: number;
}

/** A panel below this width gets the narrow form. */
export const NARROW_BELOW = 560;
/** Least widths of a card: with stations side by side, and with stations as stops of one line. */
export const CARD_LEAST = 164;
const NARROW_LEAST = 118;
const ABREAST = { card: 140, height: 290 };
const CARD_ROOMY = 259;
export const NARROW_MASTER_H = 120;
export const TILE = { w: 148, h: 128 } as const;
/** Height of the row of Pods on a control-plane card. */
export const GUESTS_H = 34;
/** From one row of workers to the next, and the width that their risers take. */
export const BETWEEN_ROWS = 60;
export const RISERS_W = 20;
/** Heights of a picture with one row of workers: the least, on a slide, above the dock, on a laptop, and a roomy one. */
const HEIGHTS = [256, 330, 463, 535, 700] as const;
const TRAYS_FROM_H = 300;
/** The least height of the first row with the control plane, where more rows follow. */
const FIRST_ROW_H = 335;
const NARROW_H = 378;
/** The height that the wide form saves without the control plane. */
export const FOLDED_H = 110;
/** The part of those two heights that is left for packed workers. */
const PACKED_H = { wide: 154, narrow: 159 };
/** Of two arrangements with the same print, the one that splits no zone wins. */
const SPLIT_PENALTY = 0.999;
const ROW_H = TILE.h + BETWEEN_ROWS;

const TIGHT: Across = { left: 10, right: 6, gutter: 104, pad: 6, gap: 8 };
const ROOMY: Across = { left: 36, right: 24, gutter: 152, pad: 14, gap: 18 };
const NARROW_ACROSS: Across = { left: 0, right: 0, gutter: 8, pad: 8, gap: 5 };
const NARROW_DOWN: Down = {
  top: 0,
  above: 24,
  master: NARROW_MASTER_H,
  pad: 4,
  toApi: 14,
  aboveWorkers: 24,
  toData: 8,
  foot: 11,
};

function widthOf(a: Across, cards: number, card: number): number {
  return a.left + a.gutter + cards * (card + a.gap) - a.gap + a.pad + a.right;
}

function columnsOf(rows: WorkerRows): number {
  return Math.max(0, ...rows.map((row) => row.length));
}

function leastWidth(d: Demand, narrow: boolean, rows: WorkerRows): number {
  const across = narrow ? NARROW_ACROSS : TIGHT;
  const masters = widthOf(across, d.masters, narrow || d.masters > 3 ? NARROW_LEAST : CARD_LEAST);
  const tank = d.abreast ? ABREAST.card : CARD_LEAST;
  const card = d.packing ? PACKINGS[d.packing].w[0] : d.tiles ? TILE.w : tank;
  const risers = d.packing || rows.length > 1 ? RISERS_W : 0;
  return Math.max(masters, widthOf(across, columnsOf(rows), card) + risers);
}

/** Returns the height beyond that of a picture with one row of tanks and no guests. */
function extraHeight(d: Demand, narrow: boolean, rows: WorkerRows): number {
  const workers = d.packing
    ? packedHeight(rows, d.packing) - PACKED_H[narrow ? 'narrow' : 'wide']
    : Math.max(0, rows.length - 1) * ROW_H;
  return workers + (d.guests ? GUESTS_H : 0);
}

function leastHeightOf(d: Demand, narrow: boolean, rows: WorkerRows): number {
  const first = rows.length > 1 || d.tiles || d.packing ? FIRST_ROW_H : HEIGHTS[0];
  const { above, master, pad } = NARROW_DOWN;
  const upright = (d.abreast ? ABREAST.height : NARROW_H) - (d.folded ? above + master + pad : 0);
  return (narrow ? upright : first - (d.folded ? FOLDED_H : 0)) + extraHeight(d, narrow, rows);
}

function zoomWith(d: Demand, narrow: boolean, rows: WorkerRows): number {
  const across = Math.min(1, d.width / leastWidth(d, narrow, rows));
  // A narrow picture is read from top to bottom, by dragging.
  return narrow ? across : Math.min(across, d.height / leastHeightOf(d, narrow, rows));
}

/** Returns the rows with which the print is largest; of equally good ones the fewest and shortest. */
function rowsFor(d: Demand, narrow: boolean): WorkerRows {
  const { workers } = d;
  if (d.packing === 'stack') return workerRows(workers, 1);
  if (workers.length <= 3) return workerRows(workers, 3);
  const merit = (rows: WorkerRows): number =>
    zoomWith(d, narrow, rows) * (splitsZone(rows) ? SPLIT_PENALTY : 1);
  let best = workerRows(workers, 1);
  for (let columns = 2; columns <= workers.length; columns++) {
    const rows = workerRows(workers, columns);
    // Longer rows only make the print smaller, and a real cluster can have many nodes.
    if (d.width / leastWidth(d, narrow, rows) < merit(best)) break;
    if ((merit(rows) - merit(best) || best.length - rows.length) > 0) best = rows;
  }
  return best;
}

function acrossIn(width: number, least: number, cards: number): Across {
  const size = graded(width, [least, Math.max(least + 1, widthOf(ROOMY, cards, CARD_ROOMY))]);
  const of = (key: keyof Across): number => size(TIGHT[key], ROOMY[key]);
  return {
    left: of('left'),
    right: of('right'),
    gutter: of('gutter'),
    pad: of('pad'),
    gap: of('gap'),
  };
}

function downIn(height: number): Down {
  const size = graded(height, HEIGHTS);
  const pad = size(4, 4, 7, 8, 14);
  return {
    top: size(2, 2, 2, 2, 10),
    above: pad,
    master: size(102, 102, 145, 150, 200),
    pad,
    toApi: size(18, 19, 28, 34, 42),
    aboveWorkers: size(8, 9, 13, 18, 24),
    toData: size(10, 10, 11, 13, 20),
    foot: size(12, 12, 13, 15, 26),
  };
}

function trayFootIn(height: number, d: Demand, narrow: boolean): number {
  if (d.packing || !d.workers.some((m) => m.zone) || (height < TRAYS_FROM_H && !narrow)) return 0;
  if (narrow || d.tiles) return 15;
  // With Details, the CNI hangs below a card that is high enough.
  return graded(height, [330, d.details ? 360 : 535])(15, 23);
}

/**
 * Divides a panel among the machines. Gaps shrink before the print does; the picture is larger than
 * the panel only where the machines do not fit with the least gaps.
 */
export function gridFor(d: Demand): Grid {
  const { narrow } = d;
  const rows = rowsFor(d, narrow);
  const columns = columnsOf(rows);
  const least = leastWidth(d, narrow, rows);
  const zoom = rows.length > 1 ? zoomWith(d, narrow, rows) : Math.min(1, d.width / least);
  const width = Math.max(least, Math.round(d.width / zoom));
  const leastHeight = leastHeightOf(d, narrow, rows);
  const height = Math.max(leastHeight, Math.round(d.height / zoom));
  const across = narrow ? NARROW_ACROSS : acrossIn(width, least, Math.max(columns, d.masters));
  const plainHeight = height - extraHeight(d, narrow, rows);
  const narrowDown = d.abreast ? { ...NARROW_DOWN, aboveWorkers: 12 } : NARROW_DOWN;
  const down = narrow ? narrowDown : downIn(plainHeight);
  const trayFoot = trayFootIn(plainHeight + (d.folded ? FOLDED_H : 0), d, narrow);
  return {
    narrow,
    columns,
    rows,
    width,
    height,
    across,
    down,
    trayFoot,
    leastHeight,
    packing: d.packing,
  };
}
