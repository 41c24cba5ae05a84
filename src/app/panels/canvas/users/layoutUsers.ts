import type { Place } from '../../../base/draw/Place.ts';
import { clamp, rectAt } from '../../../base/kit/geometry.ts';
import { TEXT } from './label.ts';
import { type Cell, type Cross, Crosses, layoutCells } from './layoutCells.ts';
import { CARD_H, type Grid, layoutGrid, leastHeightOf } from './layoutGrid.ts';
import { layoutNode, type NodeParts } from './layoutNodes.ts';
import { layoutStreams, type StreamLayout } from './layoutStreams.ts';
import type { UsersFacts } from './readUsers.ts';

/** In a larger box the whole picture grows. */
const PLENTY = { usual: { width: 1100, height: 520 }, large: { width: 900, height: 320 } };
const SCALE_MAX = 2.5;

/** Where everything is on the map with users. */
export interface UsersLayout extends StreamLayout {
  /** Pixels for each of its units. */
  readonly scale: number;
  readonly grid: Grid;
  readonly nodes: readonly NodeParts[];
  readonly cells: readonly Cell[];
  /** Where requests end that have reached no node. */
  readonly cross: Cross | undefined;
}

/** Where the reader can scroll, the scale does not depend on the rows, so that the columns stay in place. */
function fit(facts: UsersFacts, { box, leastText, scrolls, hasLargeText }: Place) {
  const plenty = hasLargeText ? PLENTY.large : PLENTY.usual;
  const legible = leastText / TEXT;
  const grown = Math.min(box.width / plenty.width, box.height / plenty.height);
  const scale = clamp(grown, Math.max(1, legible), SCALE_MAX);
  if (scrolls) return { scale, hasApiLine: true };
  const whole = (hasApiLine: boolean): number => box.height / leastHeightOf(facts, hasApiLine);
  const hasApiLine = whole(true) >= legible || facts.controlPlane.isOpen;
  return { scale: Math.min(scale, whole(hasApiLine)), hasApiLine };
}

/** Lays out the map with users for a place. */
export function layoutUsers(facts: UsersFacts, place: Place): UsersLayout {
  const { scale, hasApiLine } = fit(facts, place);
  const { width, height } = place.box;
  const size = { width: Math.floor(width / scale), height: Math.floor(height / scale) };
  const grid = layoutGrid(facts, size, hasApiLine);
  const crosses = new Crosses(facts, grid);
  const cells = layoutCells(facts, grid, crosses);
  const streams = layoutStreams(facts, grid, cells);
  const { x, w } = (streams.balancer ?? streams.users).box;
  const room = rectAt(x + w + 12, grid.usersY - CARD_H / 2, 124, CARD_H);
  return {
    ...streams,
    scale,
    grid,
    nodes: grid.columns.map((column) => layoutNode(column, facts, grid, crosses)),
    cells,
    cross: crosses.at('', undefined, [x + w, grid.usersY], room),
  };
}
