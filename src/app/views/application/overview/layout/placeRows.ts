import { sumOf } from '../../../../base/kit/sumOf.ts';
import { clamp } from '../../../../base/kit/geometry.ts';
import type { Item } from './Grid.ts';

const ROUNDS = { pulling: 24, levelling: 4 };
/** A line whose ends are nearer than this becomes level. */
const LEVEL_WITHIN = 0.9;
/** What a roomy region adds to the gap between two cards. */
const AIR_MAX = 0.7;

/** The part of one column that lies in a region. */
export interface Band {
  readonly items: readonly Item[];
  readonly top: number;
  readonly bottom: number;
}

/** Puts the items of a band as near to their wishes as their order allows: those that collide move as one run. */
function pack({ items, top, bottom }: Band, air: number, wishOf: (item: Item) => number): void {
  const heightOf = (item: Item): number => item.h + (item.block ? air : air / 2);
  const runs: { items: Item[]; h: number; top: number }[] = [];
  for (const item of items) {
    let run = { items: [item], h: heightOf(item), top: wishOf(item) - heightOf(item) / 2 };
    for (;;) {
      run.top = clamp(run.top, top, bottom - run.h);
      const above = runs.at(-1);
      if (!above || above.top + above.h <= run.top) break;
      const all = [...runs.pop()!.items, ...run.items];
      const wished = above.top * above.items.length + (run.top - above.h) * run.items.length;
      run = { items: all, h: above.h + run.h, top: wished / all.length };
    }
    runs.push(run);
  }
  for (const run of runs) {
    let y = run.top;
    for (const item of run.items) {
      item.y = y + heightOf(item) / 2;
      y += heightOf(item);
    }
  }
}

const neighborsOf = ({ before, after }: Item): Item[] => [...before, ...after];

function pulled(item: Item): number {
  const near = neighborsOf(item);
  return near.length > 0 ? sumOf(near.map(({ y }) => y)) / near.length : item.y;
}

function levelled(item: Item): number {
  return neighborsOf(item).find(({ y }) => Math.abs(y - item.y) < LEVEL_WITHIN)?.y ?? item.y;
}

/** Splits the bands of a region into what has calls, and the cards below that. */
function split(bands: readonly Band[]) {
  const spare = bands.map(
    ({ items, top, bottom }) => (bottom - top - sumOf(items.map(({ h }) => h))) / items.length,
  );
  const air = clamp(Math.min(...spare), 0, AIR_MAX);
  const parts = bands.map((band) => {
    const loose = band.items.filter(({ isLoose }) => isLoose);
    const h = sumOf(loose.map((item) => item.h + air));
    const linked = {
      ...band,
      items: band.items.filter(({ isLoose }) => !isLoose),
      bottom: band.bottom - h,
    };
    return { band, linked, loose, h };
  });
  return { air, parts };
}

/** Gives each item its y, so that lines are short and level. Each region is a list of its bands. */
export function placeRows(regions: readonly (readonly Band[])[]): void {
  const all = regions.map(split);
  const packAll = (wishOf: (item: Item, band: Band) => number): void => {
    for (const { air, parts } of all)
      for (const { linked } of parts) pack(linked, air, (item) => wishOf(item, linked));
  };
  packAll((_, { top, bottom }) => (top + bottom) / 2);
  for (let round = 0; round < ROUNDS.pulling; round++) packAll(pulled);
  for (let round = 0; round < ROUNDS.levelling; round++) packAll(levelled);
  for (const { air, parts } of all) {
    const { top, bottom } = parts[0]!.band;
    const isGrid = parts.every(({ linked }) => linked.items.length === 0);
    const highest = Math.max(...parts.map(({ h }) => h));
    const ends = parts.map(
      ({ linked: { items }, h }) =>
        h + Math.max(top, ...items.map((item) => item.y + (item.h + air) / 2)),
    );
    const end = Math.min(bottom, Math.max(...ends));
    // Their rows line up: from the top in a grid, and otherwise from the lower end of the rest.
    for (const { band, loose, h } of parts) {
      const start = isGrid ? (top + bottom - highest) / 2 : end - h;
      pack({ ...band, items: loose, top: start }, air, () => -Infinity);
    }
  }
}
