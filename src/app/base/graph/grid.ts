import { graded } from './graded.ts';

/** What has to be placed, and the panel's size. */
export interface Demand {
  readonly masters: number;
  readonly workers: number;
  /** Workers are tiles of a fixed size. */
  readonly tiles: boolean;
  /** Control-plane cards need a row for Pods. */
  readonly guests: boolean;
  /** The narrow form has no band for the control plane. */
  readonly folded: boolean;
  /** Some workers are in a zone. */
  readonly zones: boolean;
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
  readonly rows: number;
  readonly width: number;
  readonly height: number;
  readonly across: Across;
  readonly down: Down;
  /** The height of a zone's name below its cards; 0 if zones have no trays. */
  readonly trayFoot: number;
}

/** A panel below this width gets the narrow form. */
export const NARROW_BELOW = 560;
/** Least widths of a card: with stations side by side, and with stations as stops of one line. */
export const CARD_LEAST = 164;
const NARROW_LEAST = 118;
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
const NARROW_H = 372;
const ROW_H = TILE.h + BETWEEN_ROWS;

const TIGHT: Across = { left: 10, right: 6, gutter: 104, pad: 6, gap: 8 };
const ROOMY: Across = { left: 36, right: 24, gutter: 152, pad: 14, gap: 18 };
const NARROW_ACROSS: Across = { left: 0, right: 0, gutter: 8, pad: 8, gap: 5 };
const NARROW_DOWN: Down = {
  top: 0,
  above: 24,
  master: NARROW_MASTER_H,
  pad: 4,
  toApi: 15,
  aboveWorkers: 24,
  toData: 9,
  foot: 12,
};

function widthOf(a: Across, cards: number, card: number): number {
  return a.left + a.gutter + cards * (card + a.gap) - a.gap + a.pad + a.right;
}

function leastWidth(d: Demand, narrow: boolean, rows: number): number {
  const across = narrow ? NARROW_ACROSS : TIGHT;
  const card = narrow ? NARROW_LEAST : CARD_LEAST;
  const masters = widthOf(across, d.masters, d.masters > 3 ? NARROW_LEAST : card);
  const workers = widthOf(across, Math.ceil(d.workers / rows), d.tiles ? TILE.w : card);
  const risers = rows > 1 ? RISERS_W : 0;
  return Math.max(masters + (narrow ? risers : 0), workers + risers);
}

/** Returns the height beyond that of a picture with one row of workers and no guests. */
function extraHeight(d: Demand, rows: number): number {
  return (rows - 1) * ROW_H + (d.guests ? GUESTS_H : 0);
}

function leastHeight(d: Demand, narrow: boolean, rows: number): number {
  const first = rows > 1 || d.tiles ? FIRST_ROW_H : HEIGHTS[0];
  const { above, master, pad } = NARROW_DOWN;
  const upright = NARROW_H + (d.tiles ? 6 : 0) - (d.folded ? above + master + pad : 0);
  return (narrow ? upright : first) + extraHeight(d, rows);
}

function zoomWith(d: Demand, narrow: boolean, rows: number): number {
  const across = d.width / leastWidth(d, narrow, rows);
  // A narrow picture of several rows is read from top to bottom, by dragging.
  if (narrow && rows > 1) return Math.min(1, across * 1.1);
  return Math.min(1, across, d.height / leastHeight(d, narrow, rows));
}

/** Returns the number of rows with which the print is largest; of equally good ones the least. */
function rowsFor(d: Demand, narrow: boolean): number {
  if (d.workers <= 3) return 1;
  let best = 1;
  for (let rows = 2; rows <= d.workers / 2; rows++) {
    if (zoomWith(d, narrow, rows) > zoomWith(d, narrow, best)) best = rows;
  }
  return Math.ceil(d.workers / Math.ceil(d.workers / best));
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
  if (!d.zones || (height < TRAYS_FROM_H && !narrow)) return 0;
  if (narrow || d.tiles) return 15;
  // With Details, the CNI hangs below a card that is high enough.
  return graded(height, [330, d.details ? 360 : 535])(15, 23);
}

/**
 * Divides a panel among the machines. Gaps shrink before the print does; the picture is larger than
 * the panel only where the machines do not fit with the least gaps.
 */
export function gridFor(d: Demand): Grid {
  const narrow = d.width < NARROW_BELOW;
  const rows = rowsFor(d, narrow);
  const columns = Math.ceil(d.workers / rows);
  const least = leastWidth(d, narrow, rows);
  const zoom = rows > 1 && !narrow ? zoomWith(d, narrow, rows) : Math.min(1, d.width / least);
  const width = Math.max(least, Math.round(d.width / zoom));
  const height = Math.max(leastHeight(d, narrow, rows), Math.round(d.height / zoom));
  const across = narrow ? NARROW_ACROSS : acrossIn(width, least, Math.max(columns, d.masters));
  const down = narrow ? NARROW_DOWN : downIn(height - extraHeight(d, rows));
  const trayFoot = trayFootIn(height - extraHeight(d, rows), d, narrow);
  return { narrow, columns, rows, width, height, across, down, trayFoot };
}
