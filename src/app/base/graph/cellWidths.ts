import { CELLS_H } from './divideTank.ts';
import type { Layout } from './layout.ts';
import { interiorOf } from './stations.ts';

type Widths = Readonly<Record<'cpu' | 'memory', number>>;

const CELL_MAX_W = 34;
/** The room for the figures beside the cells, and what longer numbers add. */
const FIGURES_W = { full: 88, slim: 64, bare: 0 };
const LONG_FIGURES_W = 14;

/** A node's size in cells, and the room that they have with their figures. */
interface CellRoom {
  readonly cpuCells?: number;
  readonly memoryCells?: number;
  readonly width: number;
  readonly form: keyof typeof CELLS_H;
}

/** Returns the widest cells that fit on all of these nodes. */
export function fitCells(nodes: readonly CellRoom[]): Widths {
  let [cpu, memory] = [CELL_MAX_W, CELL_MAX_W];
  for (const { cpuCells = 0, memoryCells = 0, width, form } of nodes) {
    const figures = FIGURES_W[form];
    const room = width - figures - (figures && `${cpuCells}`.length > 1 ? LONG_FIGURES_W : 0);
    cpu = Math.min(cpu, room / cpuCells);
    memory = Math.min(memory, cpu, room / memoryCells);
  }
  return { cpu, memory };
}

/** Returns the form of the cells in a box of this height. */
export function cellsForm(height: number): CellRoom['form'] {
  return height === CELLS_H.full ? 'full' : height === CELLS_H.slim ? 'slim' : 'bare';
}

const known = new WeakMap<Layout, Widths>();

function measure(layout: Layout): Widths {
  return fitCells(
    [...layout.places.values()].flatMap((place) => {
      const { cells } = interiorOf(place, layout);
      return cells ? { ...place, width: cells.w, form: cellsForm(cells.h) } : [];
    }),
  );
}

/** Returns the width of a cell of each resource. It is the same on all nodes, so that sizes compare. */
export function cellWidths(layout: Layout): Widths {
  if (!known.has(layout)) known.set(layout, measure(layout));
  return known.get(layout)!;
}
