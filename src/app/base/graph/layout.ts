import type { Rect } from '../kit/geometry.ts';
import type { Grid } from './grid.ts';
import {
  BETWEEN_ROWS,
  CARD_LEAST,
  gridFor,
  GUESTS_H,
  NARROW_MASTER_H,
  RISERS_W,
  TILE,
} from './grid.ts';
import { tankWidths } from './tankWidths.ts';

/** What needs room in a machine's card besides its Pods. */
export interface Fittings {
  /** The width of its labels' tag; 0 without labels. */
  readonly tagWidth: number;
  /** A cordon has a lid, and all taints share another. */
  readonly lids: number;
  readonly disks: number;
}

/** A machine to be placed. The workers of a zone must follow each other. */
export interface MachineInput {
  readonly name: string;
  readonly controlPlane: boolean;
  /** It has not joined. Such machines come last. */
  readonly aside?: boolean;
  readonly zone?: string;
  /** What is allocatable, in cells; 0 or absent if it is unknown. */
  readonly cpuCells?: number;
  readonly memoryCells?: number;
  readonly fittings?: Fittings;
}

/** How much of a machine is drawn: a rack with rows, a small rack of marks, or only a dot field. */
export type Level = 'card' | 'tile' | 'dot';

/** A machine's position. `row` is the row of its workers, -1 for the control plane. */
export interface Place extends Rect, MachineInput {
  /** A narrow card: its components are stops of one line. */
  readonly narrow: boolean;
  /** A low or narrow card, without room for secondary text. */
  readonly brief: boolean;
  /** The cards of its band have smaller print, because they are low or slim. */
  readonly compact: boolean;
  /** Height of the water on a control-plane card; 0 for none, and for a worker. */
  readonly guests: number;
  readonly row: number;
}

/** The ground of the workers in one row that share a zone. */
interface Tray extends Rect {
  readonly zone: string;
  /** The middle of its name. */
  readonly nameY: number;
}

/** A row of workers with its branches of the two networks. */
export interface Row {
  readonly apiY: number;
  readonly dataY: number;
}

/** The panel that a picture is laid out for, and the layers that need room in it. */
export interface Room {
  readonly width: number;
  readonly height: number;
  /** Counters and addresses are shown. */
  readonly details?: boolean;
  /** Pods are shown on control-plane nodes. */
  readonly guests?: boolean;
  /** The control plane is left out. */
  readonly folded?: boolean;
  /** Only what the API shows is drawn. With `allPods` the requests of all Pods are known. */
  readonly apiOnly?: { readonly allPods: boolean } | undefined;
}

/** The whole picture's geometry. */
export interface Layout {
  readonly level: Level;
  readonly details: boolean;
  readonly apiOnly: Room['apiOnly'];
  /** The form for phones: the bands have their titles above the cards, and no gutter. */
  readonly narrow: boolean;
  readonly width: number;
  readonly height: number;
  readonly places: ReadonlyMap<string, Place>;
  /** The grounds of the two kinds of machines. Without workers, theirs has no height. */
  readonly bands: { readonly controlPlane: Rect; readonly workers: Rect };
  readonly trays: readonly Tray[];
  /** Width of the bands' left part, which has no cards. */
  readonly gutter: number;
  /** Ends of the API line. */
  readonly trunkX0: number;
  readonly trunkX1: number;
  readonly apiY: number;
  readonly dataY: number;
  readonly rows: readonly Row[];
  /** The diagram has several rows of workers: branches hang on risers at the left edge. */
  readonly risers: { readonly api: number; readonly data: number } | undefined;
  readonly kubectl: Rect;
  readonly browser: Rect;
}

const CARD_MAX_W = 300;
/** The height of the control plane's band when the API shows none. */
const NO_MASTER_H = 44;
const WORKER_MAX_H = 400;
/** Cards below these heights are brief. */
const DETAILED_MASTER_H = 145;
const DETAILED_WORKER_H = 150;
const LOW_BAND_H = 170;
/** Slimmer cards are compact. Beside larger workers, a small one keeps their print down to the second width. */
const FULL_PRINT_W = 225;
const FULL_PRINT_LEAST_W = 192;
const LAPTOP: Room = { width: 1040, height: 700 };

/** Returns the left edge and the width of each of `count` cards, centred in a band. */
function columnsIn(g: Grid, count: number, indent: number, most: number) {
  const { left, right, gutter, pad, gap } = g.across;
  const x0 = left + gutter + indent;
  const inner = g.width - right - pad - x0;
  const w = Math.min(most, Math.floor((inner + gap) / count - gap));
  const start = x0 + Math.floor((inner + gap - count * (w + gap)) / 2);
  return { w, xOf: (column: number): number => start + column * (w + gap) };
}

function indentOf(g: Grid): number {
  return g.rows > 1 ? RISERS_W : 0;
}

function placeMasters(masters: readonly MachineInput[], g: Grid, guests: number): Place[] {
  // Narrow cards stand exactly above the workers, so that their lines meet at the same stops.
  const { w, xOf } = columnsIn(g, masters.length, g.narrow ? indentOf(g) : 0, CARD_MAX_W);
  const narrow = g.narrow || w < CARD_LEAST;
  const core = narrow ? NARROW_MASTER_H : g.down.master;
  const brief = narrow || core < DETAILED_MASTER_H;
  const compact = brief || w < FULL_PRINT_W;
  const card = {
    y: g.down.top + g.down.above,
    w,
    h: core + guests,
    narrow,
    brief,
    compact,
    guests,
  };
  return masters.map((m, i) => ({ ...m, ...card, x: xOf(i), row: -1 }));
}

/** Returns the distance from the lowest workers to the edge of their band. */
function belowWorkers({ trayFoot, down }: Grid): number {
  return trayFoot > 0 ? trayFoot + Math.floor(down.pad / 2) : down.pad;
}

function placeWorkers(workers: readonly MachineInput[], g: Grid, level: Level, top: number) {
  const tiles = level !== 'card';
  const { w, xOf } = columnsIn(g, g.columns, indentOf(g), tiles ? TILE.w : CARD_MAX_W);
  const room = g.height - g.down.foot - g.down.toData - belowWorkers(g) - top;
  const share = Math.floor((room + BETWEEN_ROWS) / g.rows) - BETWEEN_ROWS;
  const h = tiles ? TILE.h : Math.min(share, WORKER_MAX_H);
  const narrow = g.narrow && !tiles;
  const brief = narrow || h < DETAILED_WORKER_H;
  const compact = brief || w < FULL_PRINT_W;
  const card = { h, narrow, brief, compact, guests: 0 };
  // Several rows keep their columns, and narrow cards stay below those of the control plane.
  const isEven = tiles || narrow || g.rows > 1;
  const sizes = workers.map((m) => (isEven ? 0 : (m.cpuCells ?? 0)));
  const widths = tankWidths(sizes, w, compact ? CARD_LEAST : FULL_PRINT_LEAST_W);
  let shift = 0;
  return workers.map((m, i): Place => {
    const row = Math.floor(i / g.columns);
    const x = xOf(i % g.columns) + shift;
    shift += widths[i]! - w;
    return { ...m, ...card, x, y: top + row * (h + BETWEEN_ROWS), w: widths[i]!, row };
  });
}

function traysUnder(workers: readonly Place[], g: Grid, details: boolean): Tray[] {
  const rim = Math.floor(g.across.gap / 3);
  const above = g.narrow ? rim : g.down.aboveWorkers - Math.ceil(g.down.pad / 2);
  const trays: Tray[] = [];
  for (const [i, { zone, row, x, y, w, h }] of workers.entries()) {
    if (!zone || g.trayFoot === 0) continue;
    const continues = workers[i - 1]?.zone === zone && workers[i - 1]?.row === row;
    const left = continues ? trays.pop()!.x : x - rim;
    const nameY = y + h + (details ? g.trayFoot - 7.5 : g.trayFoot / 2);
    trays.push({
      zone,
      nameY,
      x: left,
      y: y - above,
      w: x + w + rim - left,
      h: above + h + g.trayFoot,
    });
  }
  return trays;
}

/** Returns the height of the water on control-plane cards: without workers, all that is left. */
function guestsHeight(g: Grid, guests: boolean): number {
  if (g.columns > 0) return guests ? GUESTS_H : 0;
  const { top, above, master, pad, toApi, foot } = g.down;
  const taken = top + above + Math.max(master, NARROW_MASTER_H) + pad + 2 * toApi + 20 + foot;
  return Math.min(Math.max(g.height - taken, GUESTS_H), WORKER_MAX_H / 2);
}

/** Ends the ground of a single row of workers before the machines that have not joined. */
function besideOthers(band: Rect, workers: readonly Place[], g: Grid): Rect {
  const first = workers.find((p) => p.aside);
  if (!first || g.rows > 1 || g.narrow) return band;
  const end = first === workers[0] ? band.x + g.across.gutter : first.x;
  return { ...band, w: end - g.across.gap / 2 - band.x };
}

/** Returns a client's box on a line: at the left end, or in the narrow form after the first stop. */
function clientOn(g: Grid, y: number, narrowX: number, most: number): Rect {
  const h = g.narrow ? 22 : Math.min(most, 2 * g.down.toApi - 10);
  const x = g.narrow ? narrowX + indentOf(g) : g.across.left + (g.across.gutter > 120 ? 8 : 0);
  return { x, y: y - h / 2, w: g.narrow ? 80 : 100, h };
}

/**
 * Places machines: the control plane above, workers in rows below, clients at the left. Positions
 * depend only on the machines and on `room`.
 */
export function layout(machines: readonly MachineInput[], level: Level, room = LAPTOP): Layout {
  const { details = false, folded = false } = room;
  const guests = room.guests === true && !folded;
  const [ms, ws] = [
    machines.filter((m) => m.controlPlane && !folded),
    machines.filter((m) => !m.controlPlane),
  ];
  const counts = { masters: ms.length, workers: ws.length, zones: ws.some((m) => m.zone) };
  const g = gridFor({ ...room, ...counts, tiles: level !== 'card', guests, folded, details });
  const { across, down } = g;
  const masters = placeMasters(ms, g, guestsHeight(g, guests));
  const band = (y: number, h: number): Rect => {
    return { x: across.left, y, w: g.width - across.left - across.right, h };
  };
  const masterH = masters[0]?.h ?? (room.apiOnly ? NO_MASTER_H : down.master);
  const upper = band(down.top, folded ? 0 : down.above + masterH + down.pad);
  const apiY = upper.y + upper.h + down.toApi;
  const lowerY = apiY + down.toApi;
  const workers = placeWorkers(ws, g, level, lowerY + down.aboveWorkers);
  const last = workers.at(-1);
  const lower = band(lowerY, last ? last.y + last.h + belowWorkers(g) - lowerY : 0);
  const dataY = lower.y + lower.h + (last ? down.toData : 20);
  const firsts = workers.filter((_, i) => i % g.columns === 0);
  const rows = firsts.map((p) => ({
    apiY: p.row === 0 ? apiY : p.y - 24,
    dataY: p.row === last?.row ? dataY : p.y + p.h + Math.max(19, g.trayFoot + 4),
  }));
  const cardsX = across.left + across.gutter;
  const kubectl = clientOn(g, apiY, 46, 34);
  return {
    level,
    details,
    apiOnly: room.apiOnly,
    narrow: g.narrow,
    width: g.width,
    height: dataY + down.foot,
    places: new Map([...masters, ...workers].map((p) => [p.name, p])),
    bands: { controlPlane: upper, workers: besideOthers(lower, workers, g) },
    trays: traysUnder(workers, g, details),
    gutter: across.gutter,
    trunkX0: g.narrow ? 8 : kubectl.x + kubectl.w,
    trunkX1: g.width - Math.max(across.right, across.pad),
    apiY,
    dataY,
    rows,
    risers: g.rows > 1 ? { api: cardsX + 1, data: cardsX + 11 } : undefined,
    kubectl,
    browser: clientOn(g, dataY, 92, 24),
  };
}

/** Returns whether the band with the list of objects is so low that its title must be small. */
export function hasLowBand({ bands }: Layout): boolean {
  return (bands.workers.h || bands.controlPlane.h) <= LOW_BAND_H;
}
