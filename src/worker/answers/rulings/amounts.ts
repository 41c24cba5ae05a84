import { milliValue } from '../../../engine/api/quantity.ts';
import type { Amount, Named, Shares } from '../../../protocol/effects.ts';

/** A meter has at most this many cells. */
export const CELLS_MAX = 40;

/** The resources that are counted in bytes. */
export const BYTES = /(?:memory|storage)$|hugepages-/;
const UNITS = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi'];

/** The scheduler counts millicores. */
export const unitOf = (resource: string): number => (resource === 'cpu' ? 1000 : 1);

/** Returns a quantity in CPUs, bytes or objects. */
export function valueOf(quantity: string | undefined): number {
  return milliValue(quantity) / 1000;
}

function textOf(value: number, resource: string): string {
  const rounded = Number(value.toFixed(3));
  if (resource.endsWith('cpu') && rounded > 0 && rounded < 1) return `${Math.round(value * 1000)}m`;
  if (!BYTES.test(resource) || value < 1024) return String(rounded);
  const power = Math.min(UNITS.length - 1, Math.floor(Math.log2(value) / 10));
  return `${Number((value / 1024 ** power).toFixed(2))}${UNITS[power]}`;
}

/** Returns a computed amount of a resource. */
export function computedAmount(value: number, resource: string): Amount {
  return { value, text: textOf(value, resource) };
}

/** Returns an amount that an object states. */
export function statedAmount(quantity: string): Amount {
  return { value: valueOf(quantity), text: quantity };
}

/** Returns the cells of a meter, by object or else by workload. */
export function sharesOf(
  all: readonly (Named & { readonly value: number })[],
  total: number,
  resource: string,
): Shares {
  let cells = all.filter(({ value }) => value > 0);
  if (cells.length > CELLS_MAX) {
    const sums = new Map<string, number>();
    for (const { workload, value } of cells) sums.set(workload, (sums.get(workload) ?? 0) + value);
    cells = [...sums]
      .map(([key, value]) => ({ key, workload: key, value }))
      .sort((a, b) => b.value - a.value)
      .slice(0, CELLS_MAX);
  }
  return {
    total: computedAmount(total, resource),
    users: cells.map(({ value, ...named }) => ({
      ...named,
      amount: computedAmount(value, resource),
    })),
  };
}
