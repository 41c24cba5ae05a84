import type { AppCall } from '../../../../../protocol/application.ts';
import type { Setting } from './Drawing.ts';
import { unitKeys, type Unit } from './units.ts';

export interface Cell {
  readonly unit: Unit;
  readonly column: number;
  readonly row: number;
}

/** Units with their column, and units that may go into any free cell. */
export interface Ranking {
  readonly cells: readonly Cell[];
  readonly loose: readonly Unit[];
  readonly columns: number;
}

/** Returns the callers of each unit that has calls. A cycle is cut at its newest call. */
function callersOf(units: readonly Unit[], calls: readonly AppCall[], entered: Set<Unit>) {
  const byKey = new Map(units.flatMap((unit) => unitKeys(unit).map((key) => [key, unit] as const)));
  const callers = new Map<Unit, Unit[]>();
  const leadsTo = (from: Unit, to: Unit, seen = new Set<Unit>()): boolean => {
    if (from === to || seen.has(to)) return from === to;
    seen.add(to);
    return (callers.get(to) ?? []).some((caller) => leadsTo(from, caller, seen));
  };
  // A name has no age. Of two units that name each other, the one behind an entrance comes first.
  const age = (c: AppCall): number => (c.namedIn ? (entered.has(byKey.get(c.from)!) ? 0 : 1) : 2);
  for (const call of calls.toSorted(
    (a, b) => age(a) - age(b) || (a.namedIn ? 0 : a.first - b.first),
  )) {
    const [from, to] = [byKey.get(call.from), byKey.get(call.service)];
    if (!from || !to || leadsTo(to, from)) continue;
    callers.set(from, callers.get(from) ?? []);
    callers.set(to, [...(callers.get(to) ?? []), from]);
  }
  return callers;
}

/**
 * Gives each unit with calls the column of its longest path, and the first free row that is not above its
 * caller's. The units in `entered` come first, and those without calls are loose.
 */
export function rank(
  units: readonly Unit[],
  calls: readonly AppCall[],
  entered: Set<Unit>,
): Ranking {
  const callers = callersOf(units, calls, entered);
  const columns = new Map<Unit, number>();
  const columnOf = (unit: Unit): number => {
    const before = (callers.get(unit) ?? []).map((c) => (columns.get(c) ?? columnOf(c)) + 1);
    columns.set(unit, Math.max(0, ...before));
    return columns.get(unit)!;
  };
  const sorted = units.toSorted((a, b) => Number(entered.has(b)) - Number(entered.has(a)));
  const isBound = (unit: Unit): boolean => callers.has(unit) || !!unit.isRouted;
  const bound = sorted.filter(isBound);
  const count = Math.max(0, ...bound.map((unit) => columnOf(unit) + 1));
  const rows = new Map<Unit, number>();
  for (let column = 0; column < count; column++) {
    const wish = (unit: Unit): number => {
      const above = (callers.get(unit) ?? []).map((caller) => rows.get(caller)!);
      return above.length > 0 ? Math.min(...above) : 0;
    };
    let next = 0;
    for (const unit of bound
      .filter((u) => columns.get(u) === column)
      .sort((a, b) => wish(a) - wish(b))) {
      next = Math.max(next, wish(unit));
      rows.set(unit, next++);
    }
  }
  const cells = [...rows].map(([unit, row]) => ({ unit, row, column: columns.get(unit)! }));
  return { cells, loose: sorted.filter((unit) => !isBound(unit)), columns: count };
}

/** Returns a chain of calls in at most so many columns: its end continues down the last one. */
export function bent(ranking: Ranking, columns: number): Ranking {
  if (ranking.columns <= columns || ranking.cells.some(({ row }) => row > 0)) return ranking;
  const last = columns - 1;
  const bend = (cell: Cell): Cell =>
    cell.column > last ? { ...cell, column: last, row: cell.column - last } : cell;
  return { ...ranking, columns, cells: ranking.cells.map(bend) };
}

/** Puts the loose units into the free cells. One that has had a cell keeps it. */
export function fill(
  { cells, loose }: Ranking,
  columns: number,
  former?: Setting['cells'],
): Cell[] {
  const taken = new Set(cells.map((cell) => cell.row * columns + cell.column));
  const staying = new Map<Unit, Cell>();
  for (const unit of former ? loose : []) {
    // A Service that begins to select a workload moves to its card.
    const keys = [...unit.workloads.map(({ key }) => key), ...unitKeys(unit)];
    const [cell] = keys.flatMap((key) => former?.get(key) ?? []);
    if (!cell || cell.column >= columns) continue;
    if (!taken.has(cell.row * columns + cell.column)) staying.set(unit, { ...cell, unit });
    taken.add(cell.row * columns + cell.column);
  }
  let at = 0;
  const added = loose.map((unit) => {
    if (staying.has(unit)) return staying.get(unit)!;
    while (taken.has(at)) at++;
    return { unit, column: at % columns, row: Math.floor(at++ / columns) };
  });
  return [...cells, ...added];
}

/** Returns the cells row by row, without empty rows. */
export function rowsOf<T extends { readonly row: number }>(cells: readonly T[]): T[][] {
  const rows: T[][] = [];
  for (const cell of cells) (rows[cell.row] ??= []).push(cell);
  return rows.filter(Boolean);
}

/** Returns the cells in one column, callers first. */
export function inOneColumn({ cells, loose }: Ranking): Cell[] {
  return [...cells.map((cell) => cell.unit), ...loose].map((unit, row) => ({
    unit,
    column: 0,
    row,
  }));
}
