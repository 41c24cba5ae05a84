import type { CpuAndMemory } from '../../../../engine/scheduler/why/Finding.ts';
import type { ShownPod } from '../../../../protocol/scheduling.ts';
import { CELL, sharesOf } from '../../../base/draw/nodeModel.ts';
import { RequestCells } from '../../../base/draw/RequestCells.tsx';
import { fitCells } from '../../../base/graph/cellWidths.ts';
import { drawnPod } from './podName.ts';
import type { NodeResult } from './Picture.ts';
import type { NodeProps } from './Show.ts';
import { pictureAt } from './Show.ts';

/** The font size for which the map's cells are drawn, px. */
const CELLS_EM = 12;
/** Up to this font size the cells are those of the map. */
const MAP_EM = 14;
const FULL_FROM_W = 150;

/** The font size, and the width of each node's body, px. */
export interface Measures {
  readonly em: number;
  readonly widthOf: (node: string) => number;
  /** The nodes of another run, whose cells have the same width. */
  readonly compared?: readonly NodeResult[] | undefined;
}

const rowOf = ({ pod, ...requests }: CpuAndMemory & { pod: ShownPod }) => ({
  ...drawnPod(pod),
  ...requests,
});

/** A node's cells as they were at the decision, with the new Pod dashed. They are equally wide on all nodes. */
export function Requested({ measures, ...p }: NodeProps & { measures: Measures }) {
  const { em, widthOf, compared = [] } = measures;
  const { facts } = p.node;
  if (!facts) return null;
  const picture = pictureAt(p);
  const zoom = em > MAP_EM ? em / CELLS_EM : 1;
  const all = [...picture.ranked, ...compared].flatMap((n) =>
    n.facts ? { ...n.facts.allocatable, width: widthOf(n.name) / zoom } : [],
  );
  const form = all.every(({ width }) => width >= FULL_FROM_W) ? 'full' : 'slim';
  const rooms = all.map(
    ({ width, milliCPU, memory }) =>
      ({
        width,
        form,
        cpuCells: milliCPU / CELL.milliCPU,
        memoryCells: memory / CELL.memory,
      }) as const,
  );
  return (
    <RequestCells
      node={facts.allocatable}
      shares={sharesOf(facts.requests.map(rowOf))}
      waiting={sharesOf([rowOf({ pod: picture.pod, ...picture.requests })])[0]}
      cellWidths={fitCells(rooms)}
      form={form}
      style={{ zoom }}
    />
  );
}
