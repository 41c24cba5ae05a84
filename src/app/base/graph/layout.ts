import type { Rect } from '../kit/geometry.ts';
import type { Grid } from './grid.ts';
import {
  BETWEEN_ROWS,
  CARD_LEAST,
  gridFor,
  GUESTS_H,
  NARROW_BELOW,
  NARROW_MASTER_H,
  RISERS_W,
  TILE,
} from './grid.ts';
import type { MachineInput } from './MachineInput.ts';
import type { Packing } from './packing.ts';
import {
  AGENTS_W,
  BRANCH_RISE,
  CNI_RISE,
  EXTRA_GAP,
  HEADING_H,
  packedHeight,
  packedHeights,
  packingFor,
  PACKINGS,
  sharesHeading,
} from './packing.ts';
import { tankWidths } from './tankWidths.ts';

/** How much of a machine is drawn: a rack with rows, a small rack of marks, or only a dot field. */
export type Level = 'card' | 'tile' | 'dot';

/** A machine's position. `row` is the row of its workers, -1 for the control plane. */
export interface MachineRect extends Rect, MachineInput {
  /** A narrow control-plane card: its components are stops of one line. */
  readonly narrow: boolean;
  /** A low or narrow card, without room for secondary text. */
  readonly brief: boolean;
  /** The cards of its band have smaller print, because they are low or slim. */
  readonly compact: boolean;
  /** Height of the water on a control-plane card; 0 for none, and for a worker. */
  readonly guests: number;
  readonly row: number;
}

/** The ground of neighbouring workers that share a zone. */
interface Tray extends Rect {
  readonly zone: string;
  /** The middle of its name. */
  readonly nameY: number;
  readonly nameWidth: number;
}

/** A row of workers with its branches of the two networks. */
export interface Row {
  readonly apiY: number;
  readonly dataY: number;
}

/** The box that the map is laid out for, and the layers that need room in it. */
export interface MapSetting {
  readonly width: number;
  readonly height: number;
  /** Counters and addresses are shown. */
  readonly details?: boolean;
  /** Pods are shown on control-plane nodes. */
  readonly guests?: boolean;
  /** The control plane is left out. */
  readonly folded?: boolean;
  /** Many workers are not packed as tiles or bars. */
  readonly fullTanks?: boolean;
  /** A still picture chooses its form at any width: the wide one, slim tanks without a gutter, or tiles. */
  readonly form?: 'wide' | 'abreast' | 'tiles';
  /** Only what the API shows is drawn. With `allPods` the requests of all Pods are known. */
  readonly apiOnly?: { readonly allPods: boolean } | undefined;
}

/** The whole picture's geometry. */
export interface Layout {
  readonly level: Level;
  readonly details: boolean;
  readonly apiOnly: MapSetting['apiOnly'];
  /** The form for phones: the bands have their titles above the cards, and no gutter. */
  readonly narrow: boolean;
  readonly width: number;
  readonly height: number;
  /** The height that it needs at the full size of its print. */
  readonly leastHeight: number;
  readonly packing: Packing | undefined;
  readonly places: ReadonlyMap<string, MachineRect>;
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
  /** The vertical lines that join the branches of several rows, or of packed workers. */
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
/** The height of a band's title above packed workers on a phone. */
const NARROW_TITLE_H = 20;
const LAPTOP: MapSetting = { width: 1040, height: 700 };

/** Returns the left edge and the width of each of `count` cards, centred in a band. */
function columnsIn(g: Grid, count: number, indent: number, most: number) {
  const { left, right, gutter, pad, gap } = g.across;
  const x0 = left + gutter + indent;
  const inner = g.width - right - pad - x0;
  const w = Math.min(most, Math.floor((inner + gap) / count - gap));
  const start = x0 + Math.floor((inner + gap - count * (w + gap)) / 2);
  return { w, xOf: (column: number): number => start + column * (w + gap) };
}

function placeMasters(
  masters: readonly MachineInput[],
  g: Grid,
  guests: number,
  abreast: boolean,
): MachineRect[] {
  const { w, xOf } = columnsIn(g, masters.length, 0, CARD_MAX_W);
  const narrow = abreast ? w < CARD_MAX_W : g.narrow || w < CARD_LEAST;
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

/** Returns the height that is left for the workers below `top`. */
function roomBelow(g: Grid, top: number): number {
  return g.height - g.down.foot - g.down.toData - belowWorkers(g) - top;
}

function placeWorkers(g: Grid, level: Level, top: number): MachineRect[] {
  const tiles = level !== 'card';
  const hasRows = g.rows.length > 1;
  const { w, xOf } = columnsIn(g, g.columns, hasRows ? RISERS_W : 0, tiles ? TILE.w : CARD_MAX_W);
  const share = Math.floor((roomBelow(g, top) + BETWEEN_ROWS) / g.rows.length) - BETWEEN_ROWS;
  const h = tiles ? TILE.h : Math.min(share, WORKER_MAX_H);
  const brief = h < DETAILED_WORKER_H;
  const compact = brief || w < FULL_PRINT_W;
  const card = { h, narrow: false, brief, compact, guests: 0 };
  return g.rows.flatMap((workers, row) => {
    // Several rows keep their columns.
    const sizes = workers.map((m) => (tiles || hasRows ? 0 : (m.cpuCells ?? 0)));
    const widths = tankWidths(sizes, w, compact ? Math.min(w, CARD_LEAST) : FULL_PRINT_LEAST_W);
    let shift = 0;
    return workers.map((m, i) => {
      const x = xOf(i) + shift;
      shift += widths[i]! - w;
      return { ...m, ...card, x, y: top + row * (h + BETWEEN_ROWS), w: widths[i]!, row };
    });
  });
}

function packWorkers(g: Grid, packing: Packing, top: number): MachineRect[] {
  const sizes = PACKINGS[packing];
  const { w, xOf } = columnsIn(g, g.columns, RISERS_W, sizes.w[1]);
  const spare = Math.max(0, roomBelow(g, top) - packedHeight(g.rows, packing)) / g.rows.length;
  const gap = Math.min(Math.floor(spare), EXTRA_GAP);
  const growth = Math.min(Math.floor(spare) - gap, sizes.h[1] - sizes.h[0]);
  const card = { w, narrow: false, brief: true, compact: true, guests: 0 };
  let bottom = top;
  return packedHeights(g.rows, packing).flatMap((least, row) => {
    const [y, h] = [bottom + least.gap + gap, least.h + growth];
    bottom = y + h;
    return g.rows[row]!.map((m, i) => ({ ...m, ...card, x: xOf(i) - RISERS_W / 2, y, h, row }));
  });
}

/** Returns the trays of zones. Their names are above packed workers, and below others. */
function traysUnder(workers: readonly MachineRect[], g: Grid, details: boolean): Tray[] {
  const { packing, trayFoot, down } = g;
  const isStack = packing === 'stack';
  const rim = isStack ? 0 : Math.floor(g.across.gap / 3);
  const aboveTanks = g.narrow ? rim : down.aboveWorkers - Math.ceil(down.pad / 2);
  const above = packing ? HEADING_H - (isStack ? 2 : 0) : aboveTanks;
  const below = packing ? Math.min(rim, 3) : trayFoot;
  const trays: Tray[] = [];
  for (const [i, { zone, row, x, y, w, h }] of workers.entries()) {
    if (!zone || (!packing && trayFoot === 0)) continue;
    const before = workers[i - 1];
    const continues =
      before?.zone === zone && (before.row === row || (packing && sharesHeading(g.rows, row)));
    const nameY = packing
      ? y - (isStack ? 7 : HEADING_H / 2)
      : y + h + (details ? trayFoot - 7.5 : trayFoot / 2);
    const tray = continues ? trays.pop()! : { zone, nameY, x: x - rim, y: y - above, w: 0 };
    const width = Math.max(tray.w, x + w + rim - tray.x);
    trays.push({
      ...tray,
      w: width,
      h: y + h + below - tray.y,
      nameWidth: width - 12 - (isStack ? AGENTS_W : 0),
    });
  }
  return trays;
}

/** Returns the branches of each row. Those of tiles and bars run along their edges. */
function branchesOf(workers: readonly MachineRect[], g: Grid, trunks: Row): Row[] {
  return g.rows.map((_, row) => {
    const { y, h } = workers.find((p) => p.row === row)!;
    const rise = g.packing === 'stack' ? BRANCH_RISE : 0;
    if (g.packing) return { apiY: y - rise, dataY: y + h - CNI_RISE };
    return {
      apiY: row === 0 ? trunks.apiY : y - 24,
      dataY: row === g.rows.length - 1 ? trunks.dataY : y + h + Math.max(19, g.trayFoot + 4),
    };
  });
}

function risersOf({ across, packing, rows, width }: Grid): Layout['risers'] {
  const x = across.left + across.gutter;
  if (packing) return { api: x, data: width - across.right - across.pad };
  return rows.length > 1 ? { api: x + 1, data: x + 11 } : undefined;
}

/** Returns the height of the water on control-plane cards: without workers, all that is left. */
function guestsHeight(g: Grid, guests: boolean): number {
  if (g.columns > 0) return guests ? GUESTS_H : 0;
  const { top, above, master, pad, toApi, foot } = g.down;
  const taken = top + above + Math.max(master, NARROW_MASTER_H) + pad + 2 * toApi + 20 + foot;
  return Math.min(Math.max(g.height - taken, GUESTS_H), WORKER_MAX_H / 2);
}

/** Ends the ground of a single row of workers before the machines that have not joined. */
function besideOthers(band: Rect, workers: readonly MachineRect[], g: Grid): Rect {
  const first = workers.find((p) => p.aside);
  if (!first || g.rows.length > 1 || g.narrow || g.packing) return band;
  const end = first === workers[0] ? band.x + g.across.gutter : first.x;
  return { ...band, w: end - g.across.gap / 2 - band.x };
}

/** Returns a client's box on a line: at the left end, or in the narrow form after the first stop. */
function clientOn(g: Grid, y: number, narrowX: number, most: number): Rect {
  const h = g.narrow ? 22 : Math.min(most, 2 * g.down.toApi - 10);
  const x = g.narrow ? narrowX : g.across.left + (g.across.gutter > 120 ? 8 : 0);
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
  const tiles = level !== 'card';
  const abreast = room.form === 'abreast';
  const narrow = room.form ? abreast : room.width < NARROW_BELOW;
  const usual = tiles || abreast ? undefined : packingFor(ws.length, narrow, room.fullTanks);
  const packing = usual ?? (room.form === 'tiles' ? room.form : undefined);
  const g = gridFor({
    ...room,
    masters: ms.length,
    workers: ws,
    packing,
    tiles,
    guests,
    folded,
    narrow,
    abreast,
    details,
  });
  const { across, down } = g;
  const masters = placeMasters(ms, g, guestsHeight(g, guests), abreast);
  const band = (y: number, h: number): Rect => {
    return { x: across.left, y, w: g.width - across.left - across.right, h };
  };
  const masterH = masters[0]?.h ?? (room.apiOnly ? NO_MASTER_H : down.master);
  const upper = band(down.top, folded ? 0 : down.above + masterH + down.pad);
  const apiY = upper.y + upper.h + down.toApi;
  const lowerY = apiY + down.toApi;
  const workers = packing
    ? packWorkers(g, packing, lowerY + (g.narrow ? NARROW_TITLE_H : 0))
    : placeWorkers(g, level, lowerY + down.aboveWorkers);
  const last = workers.at(-1);
  const lower = band(lowerY, last ? last.y + last.h + belowWorkers(g) - lowerY : 0);
  const dataY = lower.y + lower.h + (last ? down.toData : 20);
  const kubectl = clientOn(g, apiY, abreast && ms.length === 1 ? 8 : 46, 34);
  return {
    level,
    details,
    apiOnly: room.apiOnly,
    narrow: g.narrow,
    width: g.width,
    height: dataY + down.foot,
    leastHeight: g.leastHeight,
    packing,
    places: new Map([...masters, ...workers].map((p) => [p.name, p])),
    bands: { controlPlane: upper, workers: besideOthers(lower, workers, g) },
    trays: traysUnder(workers, g, details),
    gutter: across.gutter,
    trunkX0: g.narrow ? 8 : kubectl.x + kubectl.w,
    trunkX1: g.width - Math.max(across.right, across.pad),
    apiY,
    dataY,
    rows: branchesOf(workers, g, { apiY, dataY }),
    risers: risersOf(g),
    kubectl,
    browser: clientOn(g, dataY, 92, 24),
  };
}

/** Returns whether the band with the list of objects is so low that its title must be small. */
export function hasLowBand({ bands }: Layout): boolean {
  return (bands.workers.h || bands.controlPlane.h) <= LOW_BAND_H;
}
