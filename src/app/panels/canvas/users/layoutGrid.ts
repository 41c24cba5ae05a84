import { boundsOf, clamp, type Rect, rectAt, type Size } from '../../../base/kit/geometry.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { widthOf } from './label.ts';
import type { UsersFacts, UsersNode, UsersWorkload } from './readUsers.ts';

const NODE_COLUMNS_MAX = 9;
/** Without a legend, cards need the width for their names. */
const COLUMN_MIN = { withLegend: 86, alone: 100 };
const LEGEND = { from: 600, least: 124, most: 190, padding: 78 };
/** A column of this width has pills for its kubelet and kube-proxy. */
const WIDE_FROM = 200;
const TWO_LANES_FROM = 110;
const CARD_MAX = 176;

export const API_Y = 17;
export const LINE_H = 20;
export const CARD_H = 22;
const API_H = 33;
const PITCH = { least: 44, most: 84 };
/** From the top of the workers' band to a node, and from there to the end of its name. */
const ABOVE_NODE = 13;
const HEAD_H = 32;
/** From the lowest line to a node's lower edge, and from there to the end of the band. */
const FOOT_H = 21;
const BELOW_NODE = { zones: 27, plain: 13 };
const USERS_H = 36;

/** One node, or several that share a column. */
export interface Column {
  readonly nodes: readonly UsersNode[];
  readonly box: Rect;
  readonly isWide: boolean;
  /** Its Service traffic passes through kube-proxy itself. */
  readonly isProxied: boolean;
  /** Streams pass rows at `laneX`, and come down from kube-proxy at `downX`. */
  readonly laneX: number;
  readonly downX: number;
  /** The room of a row's card and label. */
  readonly slot: Pick<Rect, 'x' | 'w'>;
  readonly cardWidth: number;
  /** Where streams meet its cards. */
  readonly tapX: number;
}

export interface Row {
  readonly workload: UsersWorkload;
  /** The top of its cards, and the line below them that its calls share. */
  readonly y: number;
  readonly lineY: number;
}

export interface Zone {
  readonly name: string;
  readonly box: Rect;
  readonly columns: readonly Column[];
}

/** The columns and rows of the map with users. */
export interface Grid extends Size {
  readonly hasApiLine: boolean;
  readonly band: Rect;
  /** Is 0 if the rows have no legend. */
  readonly legendWidth: number;
  readonly columns: readonly Column[];
  readonly zones: readonly Zone[];
  /** From the lowest up. */
  readonly rows: readonly Row[];
  /** The top of the other workloads' letters. */
  readonly lettersY: number;
  readonly usersY: number;
}

const zoneOf = ({ row }: UsersNode): string => row.zone;

/** Returns the nodes of each column: one, those of a zone, or else an even part of all. */
function groupNodes(nodes: readonly UsersNode[], most: number): (readonly UsersNode[])[] {
  const zones = [...groupedBy(nodes, zoneOf)].sort(([a], [b]) => (a < b ? -1 : 1));
  const sorted = zones.flatMap(([, own]) => own);
  if (nodes.length <= Math.min(most, NODE_COLUMNS_MAX)) return sorted.map((node) => [node]);
  if (zones.length > 1 && zones.length <= most) return zones.map(([, own]) => own);
  const size = Math.ceil(nodes.length / Math.min(most, 3));
  const parts = groupedBy(sorted, (node) => Math.floor(sorted.indexOf(node) / size));
  return [...parts.values()];
}

/** It depends on all workloads, and not on those with a row, so that choosing one moves no column. */
function legendWidthOf({ rows, others, nodes }: UsersFacts, width: number): number {
  if (width < LEGEND.from) return 0;
  const names = [...rows, ...others].map(({ label }) => widthOf(label.short));
  const spare = width - nodes.length * COLUMN_MIN.withLegend;
  const most = spare >= LEGEND.least ? Math.min(spare, LEGEND.most) : LEGEND.most;
  return clamp(Math.max(...names) + LEGEND.padding, LEGEND.least, most);
}

function columnOf(nodes: readonly UsersNode[], box: Rect): Column {
  const isWide = box.w >= WIDE_FROM;
  const isProxied = nodes.every(({ mode }) => mode === 'userspace');
  const laneX = box.x + box.w - (isWide ? 18 : 8);
  const downX = isProxied && box.w >= TWO_LANES_FROM ? laneX - 13 : laneX;
  const x = box.x + (isWide ? 10 : 3);
  const slot = { x, w: downX - (isWide ? 10 : 6) - x };
  const cardWidth = Math.min(slot.w, CARD_MAX);
  const tapX = Math.round(x + cardWidth / 2);
  return { nodes, box, isWide, isProxied, laneX, downX, slot, cardWidth, tapX };
}

function zonesOf(columns: readonly Column[], band: Rect): readonly Zone[] {
  const nameOf = ({ nodes }: Column): string =>
    new Set(nodes.map(zoneOf)).size === 1 ? zoneOf(nodes[0]!) : '';
  return [...groupedBy(columns, nameOf)].flatMap(([name, own]) => {
    const { x, w } = boundsOf(own.map(({ box }) => box));
    return name ? { name, box: rectAt(x - 2, band.y + 3, w + 4, band.h - 6), columns: own } : [];
  });
}

/** Returns the heights of all but the rows. */
function heightsOf({ nodes, others, client }: UsersFacts, hasApiLine: boolean) {
  const top = hasApiLine ? API_H : 0;
  const head = HEAD_H + (others.length > 0 ? LINE_H + 2 : 0);
  const below = nodes.some(zoneOf) ? BELOW_NODE.zones : BELOW_NODE.plain;
  const bottom = client ? USERS_H - 4 : USERS_H;
  // The lowest line is in the middle of its gap.
  const foot = FOOT_H - (PITCH.least - CARD_H) / 2;
  return { top, head, below, bottom, sum: top + ABOVE_NODE + head + foot + below + bottom };
}

/** Returns the height below which the map has to scroll or shrink. */
export function leastHeightOf(facts: UsersFacts, hasApiLine: boolean): number {
  return heightsOf(facts, hasApiLine).sum + Math.max(1, facts.rows.length) * PITCH.least;
}

/** Lays out the columns and rows in a box. They grow higher than the box if they must. */
export function layoutGrid(facts: UsersFacts, size: Size, hasApiLine: boolean): Grid {
  const { width } = size;
  const margin = width < LEGEND.from ? 4 : 12;
  const { top, head, below, bottom, sum } = heightsOf(facts, hasApiLine);
  const height = Math.max(size.height, leastHeightOf(facts, hasApiLine));
  const band = rectAt(margin, top, width - 2 * margin, height - top - bottom);
  const legendWidth = legendWidthOf(facts, band.w - 2);
  const room = band.w - legendWidth - 2;
  const least = legendWidth > 0 ? COLUMN_MIN.withLegend : COLUMN_MIN.alone;
  const groups = groupNodes(facts.nodes, Math.max(1, Math.floor(room / least)));
  const step = room / groups.length;
  const gap = step > WIDE_FROM ? 12 : 6;
  const [nodeY, nodeH] = [top + ABOVE_NODE, band.h - ABOVE_NODE - below];
  const columns = groups.map((nodes, i) => {
    const x = Math.round(band.x + legendWidth + 1 + i * step + gap / 2);
    return columnOf(nodes, rectAt(x, nodeY, Math.floor(step - gap), nodeH));
  });
  const pitch = Math.floor(Math.min(PITCH.most, (height - sum) / facts.rows.length));
  const half = Math.floor((pitch - CARD_H) / 2);
  const lowest = nodeY + nodeH - FOOT_H - (half - (PITCH.least - CARD_H) / 2);
  const rows = facts.rows.map((workload, i) => {
    const lineY = lowest - i * pitch;
    return { workload, lineY, y: lineY - half - CARD_H };
  });
  const zones = zonesOf(columns, band);
  const [lettersY, usersY] = [nodeY + head - LINE_H - 2, height - bottom / 2];
  return { width, height, hasApiLine, band, legendWidth, columns, zones, rows, lettersY, usersY };
}
