import { sumOf } from '../../../../base/kit/sumOf.ts';
import { clamp, type Rect, rectAt, type Size } from '../../../../base/kit/geometry.ts';
import { BROWSER } from '../../Places.ts';
import { freshColumns, keptColumns } from './columns.ts';
import { Flow } from './Flow.ts';
import { Grid, MARGIN, REGION } from './Grid.ts';
import { orderColumns } from './orderColumns.ts';
import { type Band, placeRows } from './placeRows.ts';
import { type PlacedStack, type Plan, type Region, TRUNK_X } from './Plan.ts';
import { type Block, type Shape, STACK_GAP } from './Shape.ts';

/** A room in px, with the least size of a name in it. */
export interface Room extends Size {
  readonly leastName: number;
}

/** The room of Present at 1280 × 720. Other windows scale the plan for it. */
export const STAGE: Room = { width: 1192, height: 504, leastName: 16 };
/** The size of a name where there is plenty of room, px. */
export const NAME_MAX = 24;

/** How far the gutters and the height stretch into spare room. */
const STRETCH = { gutters: 1.6, height: 1.45 };
/** What a lane, a column and panning cost, in px of a name. */
const COST = { lane: 0.22, column: 0.25, illegible: 100 };
/** What it is worth that the calls to another Namespace run level, and not down across its neighbors. */
const RIGHT_WORTH = 2.5;
/** An earlier plan is kept if it has this share of the stacks, unless a fresh one has names that are this much larger. */
const KEPT = { share: 2 / 3, gain: 1.3 };

const fitOf = ({ width, height }: Size, room: Size): number =>
  Math.min(room.width / width, room.height / height);

/** Returns the size of a name. Gutters narrow only to keep it legible. */
function nameSize(grid: Grid, room: Room): number {
  const tight = Math.min(fitOf(grid.sizeWith('least'), room), room.leastName * 1.05);
  return Math.max(tight, fitOf(grid.sizeWith('wanted'), room));
}

function bestGrid(grids: readonly Grid[], room: Room): Grid {
  const scores = grids.map((grid) => {
    const size = nameSize(grid, room);
    const worth =
      Math.min(size, NAME_MAX + (size - NAME_MAX) / 8) -
      (size < room.leastName ? COST.illegible : 0);
    return (
      worth -
      COST.lane * grid.laneCount -
      COST.column * grid.columns.length +
      (grid.right[0] ? RIGHT_WORTH : 0)
    );
  });
  return grids[scores.indexOf(Math.max(...scores))]!;
}

/** Returns the Namespaces from the top: as they were, and else those first that the browser enters. Folded ones are last. */
function regionsOf(flow: Flow, former: Plan | undefined): string[] {
  const entered = flow.blocks.filter(({ id }) => flow.before(id).includes(BROWSER));
  const names = new Set([...entered, ...flow.blocks].map(({ region }) => region));
  const kept = (former?.regions ?? []).map(({ name }) => name).filter((name) => names.has(name));
  return [...new Set([...kept, ...names])].sort((a, b) => Number(a === '') - Number(b === ''));
}

function columnsOf(grid: Grid, width: number): Plan['columns'] {
  const spare = width - grid.sizeWith('least').width;
  const wishes = grid.gutters.map(({ least, wanted }) => wanted * STRETCH.gutters - least);
  const share = clamp(spare / (sumOf(wishes) || 1), 0, 1);
  let x = grid.left;
  return grid.widths.map((w, i) => {
    const column = { x, w };
    x += w + (grid.gutters[i]?.least ?? 0) + share * (wishes[i] ?? 0);
    return column;
  });
}

function regionsIn(grid: Grid, columns: Plan['columns'], { width, height }: Size): Region[] {
  const startOf = (column: number): number => columns[column]!.x - MARGIN.left - MARGIN.region;
  const around = grid.hasRegions ? REGION.head + REGION.foot : 0;
  return grid.sides.flatMap((names, side) => {
    if (names.length === 0) return [];
    const first = side === 0 ? 0 : grid.split;
    const x = startOf(first);
    const end = side === 0 && grid.right.length > 0 ? startOf(grid.split) - REGION.gap : width;
    const needs = names.map((name) => grid.heightOf(name) + around);
    const growth = (height - REGION.gap * (names.length - 1)) / sumOf(needs);
    let y = 0;
    return names.map((name, i) => {
      const box = rectAt(x, y, end - x, needs[i]! * growth);
      y += box.h + REGION.gap;
      return { name, box, label: { ...columns[first]!, y: box.y + 0.2, h: REGION.head - 0.25 } };
    });
  });
}

function planOf(grid: Grid, room: Room): Omit<Plan, 'noted'> {
  const size = clamp(nameSize(grid, room), room.leastName, NAME_MAX);
  const columns = columnsOf(grid, room.width / size);
  const needed = grid.sizeWith('least').height;
  const width = columns.at(-1)!.x + columns.at(-1)!.w + MARGIN.right;
  const height = clamp(room.height / size, needed, needed * STRETCH.height);
  const regions = regionsIn(grid, columns, { width, height });
  const [head, foot] = grid.hasRegions ? [REGION.head, REGION.foot] : [0, 0];
  placeRows(
    regions.map(({ name, box }): Band[] =>
      grid.columns
        .map((items) => items.filter(({ region }) => region === name))
        .flatMap((items) =>
          items[0] ? { items, top: box.y + head, bottom: box.y + box.h - foot } : [],
        ),
    ),
  );
  const items = grid.columns.flat();
  const [top, bottom] = [
    Math.min(...items.map(({ y, h }) => y - h / 2)),
    Math.max(...items.map(({ y, h }) => y + h / 2)),
  ];
  if (!grid.hasRegions) for (const item of items) item.y += (height - top - bottom) / 2;
  const stacks = new Map<string, PlacedStack>();
  const cards = new Map<string, Rect>();
  for (const [column, own] of grid.columns.entries())
    for (const { block, y: middle } of own) {
      if (!block) continue;
      let y = middle - block.h / 2;
      stacks.set(block.id, { ...columns[column]!, y, h: block.h, column });
      for (const { key, h } of block.cards) {
        cards.set(key, { ...columns[column]!, y, h });
        y += h + STACK_GAP;
      }
    }
  return {
    ...({ width, height, stacks, cards, columns, right: grid.right } as const),
    regions: grid.hasRegions ? regions : [],
    lanes: new Map([...grid.lanes].map(([id, lanes]) => [id, lanes.map(({ y }) => y)])),
    origin: grid.isEntered ? [TRUNK_X, 0] : undefined,
  };
}

/** Returns the grid that keeps the order of an earlier plan, unless that plan was of something else, or costs too much. */
function keptGrid(shape: Shape, room: Room, former: Plan, fresh: Grid): Grid | undefined {
  const known = shape.blocks.filter(({ id }) => former.stacks.has(id)).length;
  if (known < KEPT.share * shape.blocks.length) return undefined;
  const flow = new Flow(shape, former);
  const grid = new Grid(flow, keptColumns(flow, former), regionsOf(flow, former));
  const [own, best] = [grid, fresh].map((one) => Math.min(NAME_MAX, nameSize(one, room))) as [
    number,
    number,
  ];
  const losesLegibility =
    own < room.leastName && (best >= room.leastName || best > KEPT.gain * own);
  return losesLegibility ? undefined : grid;
}

/** A shape with its best grid, and the blocks that name their Namespace. */
interface Attempt {
  readonly shape: Shape;
  readonly fresh: Grid;
  readonly noted: readonly Block[];
}

function attempt(shape: Shape, room: Room, noted: readonly Block[] = []): Attempt {
  const flow = new Flow(shape);
  const regions = regionsOf(flow, undefined);
  const grids = freshColumns(flow).map((columns) => new Grid(flow, columns, regions));
  return { shape, fresh: bestGrid(grids, room), noted };
}

/** Gives up the regions if only that lets everything fit. Then all cards name their Namespace, or at least those with equal names. */
function bestAttempt(shape: Shape, room: Room): Attempt {
  const { blocks } = shape;
  const fits = ({ fresh }: Attempt): boolean => nameSize(fresh, room) >= room.leastName;
  const withoutRegions = (noted: readonly Block[]): Attempt => {
    const mixed = blocks.map((one) => ({
      ...one,
      region: '',
      w: noted.includes(one) ? one.notedW : one.w,
    }));
    return attempt({ ...shape, blocks: mixed }, room, noted);
  };
  const usual = attempt(shape, room);
  if (fits(usual) || !usual.fresh.hasRegions) return usual;
  const bare = withoutRegions(
    blocks.filter((a) => blocks.some((b) => a.name === b.name && a.region !== b.region)),
  );
  return fits(bare) ? ([withoutRegions(blocks)].find(fits) ?? bare) : usual;
}

/** Returns the plan with the largest names in a room. The stacks of a `former` plan keep their order. The shape must have a block. */
export function layOut(wanted: Shape, room = STAGE, former?: Plan): Plan {
  const { shape, fresh, noted } = bestAttempt(wanted, room);
  const kept = former && keptGrid(shape, room, former, fresh);
  orderColumns(kept ?? fresh, kept && former);
  return { ...planOf(kept ?? fresh, room), noted: new Set(noted.map(({ id }) => id)) };
}

/** Returns the size of a name at which a plan fills a panel, px. At the least size, the rest is reached by panning. */
export function nameSizeIn(plan: Plan, panel: Room, most = NAME_MAX): number {
  return clamp(fitOf(plan, panel), panel.leastName, most);
}
