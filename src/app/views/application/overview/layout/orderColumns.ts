import { sumOf } from '../../../../base/kit/sumOf.ts';
import { byName } from './columns.ts';
import type { Grid, Item } from './Grid.ts';
import type { Plan } from './Plan.ts';

const SWEEPS = 8;

const meanY = (items: readonly Item[]): number => sumOf(items.map(({ y }) => y)) / items.length;

function renumber(column: readonly Item[]): void {
  for (const [i, item] of column.entries()) item.y = (i + 0.5) / column.length;
}

/** Counts the lines of one item that cross those of another below it. */
function crossings(upper: Item, lower: Item, side: 'before' | 'after'): number {
  let count = 0;
  for (const a of upper[side]) for (const b of lower[side]) if (a.y > b.y) count++;
  return count;
}

const bothSides = (upper: Item, lower: Item): number =>
  crossings(upper, lower, 'before') + crossings(upper, lower, 'after');

function allCrossings(columns: readonly (readonly Item[])[]): number {
  let count = 0;
  for (const column of columns)
    for (const [i, lower] of column.entries())
      for (let above = 0; above < i; above++) count += crossings(column[above]!, lower, 'after');
  return count;
}

/** Orders each column so that few lines cross. Stacks that `former` has keep their order. */
export function orderColumns({ columns, sides }: Grid, former: Plan | undefined): void {
  const regions = sides.flat();
  const formerY = ({ id }: Item): number | undefined => former?.stacks.get(id)?.y;
  const isOld = (item: Item): boolean => formerY(item) !== undefined;
  // Cards without calls follow the others of their region.
  const group = ({ region, isLoose }: Item): number =>
    2 * regions.indexOf(region) + Number(isLoose);
  const sort = (column: Item[], side: 'before' | 'after'): void => {
    const wishes = new Map(
      column.map((item) => [item, item[side][0] ? meanY(item[side]) : item.y]),
    );
    column.sort(
      (a, b) =>
        group(a) - group(b) ||
        (a.isLoose ? byName(a.block!, b.block!) : wishes.get(a)! - wishes.get(b)!),
    );
    const old = column
      .filter(isOld)
      .sort((a, b) => group(a) - group(b) || formerY(a)! - formerY(b)!);
    for (const [i, item] of column.entries()) if (isOld(item)) column[i] = old.shift()!;
    renumber(column);
  };
  /** Moves each item to the place in its group where the fewest lines cross. */
  const sift = (column: Item[]): void => {
    for (const item of column.filter((one) => !one.isLoose && !isOld(one))) {
      const from = column.indexOf(item);
      let best = { at: from, change: 0 };
      for (const step of [-1, 1])
        for (
          let at = from + step, change = 0;
          column[at] && group(column[at]!) === group(item);
          at += step
        ) {
          change += step * (bothSides(column[at]!, item) - bothSides(item, column[at]!));
          if (change < best.change) best = { at, change };
        }
      column.splice(best.at, 0, ...column.splice(from, 1));
    }
    renumber(column);
  };
  columns.forEach(renumber);
  let best = { count: Infinity, columns };
  for (let sweep = 0; sweep < SWEEPS && best.count > 0; sweep++) {
    const isForward = sweep % 2 === 0;
    for (const column of isForward ? columns : columns.toReversed())
      sort(column, isForward ? 'before' : 'after');
    for (const column of [...columns, ...columns.toReversed()]) sift(column);
    const count = allCrossings(columns);
    if (count < best.count) best = { count, columns: columns.map((column) => [...column]) };
  }
  columns.splice(0, columns.length, ...best.columns);
}
