import type { ReachCell, ReachMatrix } from '../../../../protocol/reach.ts';
import type { CellKeys } from '../../../base/stores/reachStore.ts';

/** Returns the cell for a sender and a receiver, if the matrix has both. */
export function cellAt(
  { rows, columns, cells }: ReachMatrix,
  { from, to }: CellKeys,
): ReachCell | undefined {
  return cells[rows.findIndex(({ key }) => key === from)]?.[
    columns.findIndex(({ key }) => key === to)
  ];
}
