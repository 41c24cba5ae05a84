import { CELLS_H } from './divideTank.ts';
import type { Layout } from './layout.ts';
import { interiorOf } from './stations.ts';

type Widths = Readonly<Record<'cpu' | 'memory', number>>;

const CELL_MAX_W = 34;
/** The room for the figures beside the cells, by the cells' height, and what longer numbers add. */
const FIGURES_W: Readonly<Record<number, number>> = { [CELLS_H.full]: 86, [CELLS_H.slim]: 64 };
const LONG_FIGURES_W = 14;

const known = new WeakMap<Layout, Widths>();

function measure(layout: Layout): Widths {
  let [cpu, memory] = [CELL_MAX_W, CELL_MAX_W];
  for (const place of layout.places.values()) {
    const { cells } = interiorOf(place, layout);
    if (!cells) continue;
    const { cpuCells = 0, memoryCells = 0 } = place;
    const figures = FIGURES_W[cells.h] ?? 0;
    const room = cells.w - figures - (figures && `${cpuCells}`.length > 1 ? LONG_FIGURES_W : 0);
    cpu = Math.min(cpu, room / cpuCells);
    memory = Math.min(memory, cpu, room / memoryCells);
  }
  return { cpu, memory };
}

/** Returns the width of a cell of each resource. It is the same on all nodes, so that sizes compare. */
export function cellWidths(layout: Layout): Widths {
  if (!known.has(layout)) known.set(layout, measure(layout));
  return known.get(layout)!;
}
