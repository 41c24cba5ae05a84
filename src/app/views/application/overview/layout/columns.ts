import { BROWSER } from '../../Places.ts';
import { CARD_H } from '../labels.ts';
import type { Flow } from './Flow.ts';
import { GAP, type Plan } from './Plan.ts';
import type { Block } from './Shape.ts';

/** The column of each block, and the Namespaces that stand at the right. */
export interface Columns {
  readonly of: ReadonlyMap<string, number>;
  readonly right: readonly string[];
}

const ROW = CARD_H + GAP;
/** The numbers of columns that are tried beyond those that the calls need, at the left and at the right. */
const EXTRA = { left: [0, 1, 2, 3, 4, 5, 6], right: [0, 1, 2] };
/** How many more rows than its share a column may have. */
const SLACKS = [0, 1, 2, Infinity];

/** Returns the length of the longest chain that leads from each block, among the given ones. */
function chains(
  blocks: readonly Block[],
  next: (id: string) => readonly string[],
): Map<string, number> {
  const own = new Set(blocks.map(({ id }) => id));
  const lengths = new Map<string, number>();
  const lengthOf = (id: string): number => {
    if (!lengths.has(id))
      lengths.set(id, Math.max(0, ...next(id).map((to) => (own.has(to) ? lengthOf(to) + 1 : 0))));
    return lengths.get(id)!;
  };
  own.forEach(lengthOf);
  return lengths;
}

/** The columns of a side, and how many more rows than its share each may have. */
interface Span {
  readonly first: number;
  readonly count: number;
  readonly slack: number;
  /** Returns the column that a block had in its side. */
  readonly kept?: (id: string) => number | undefined;
}

/** The blocks at the left or at the right, in the order in which they choose their columns. */
class Side {
  /** The number of columns that its calls need. */
  readonly depth: number;
  readonly #flow: Flow;
  readonly #linked: readonly Block[];
  readonly #loose: readonly Block[];
  readonly #ahead: ReadonlyMap<string, number>;
  readonly #heights = new Map<string, number>();

  constructor(flow: Flow, blocks: readonly Block[]) {
    const behind = chains(blocks, (id) => flow.before(id));
    const ahead = chains(blocks, (id) => flow.after(id));
    this.#flow = flow;
    this.#ahead = ahead;
    this.depth = Math.max(-1, ...ahead.values()) + 1;
    this.#linked = blocks
      .filter(({ id }) => !flow.isLoose(id))
      .sort((a, b) => ahead.get(b.id)! - ahead.get(a.id)! || behind.get(b.id)! - behind.get(a.id)!);
    this.#loose = blocks.filter(({ id }) => flow.isLoose(id)).sort(byName);
    for (const { region, h } of blocks)
      this.#heights.set(region, (this.#heights.get(region) ?? 0) + h + GAP);
  }

  /** Gives each block the first column that its callers allow and that has room. One with a `kept` column stays there if it can. */
  spread(of: Map<string, number>, { first, count, slack, kept }: Span): void {
    const flow = this.#flow;
    const loads = new Map(
      [...this.#heights.keys()].map((region) => [region, Array<number>(count).fill(0)]),
    );
    const put = ({ id, region, h }: Block, column: number, sign = 1): void => {
      of.set(id, first + column);
      loads.get(region)![column]! += sign * (h + GAP);
    };
    const hasRoom = ({ region, h }: Block, column: number): boolean => {
      const rows = Math.ceil(this.#heights.get(region)! / count / ROW - 0.01) + slack;
      return loads.get(region)![column]! + h <= rows * ROW;
    };
    const emptiest = ({ region }: Block, among: readonly number[]): number =>
      among.reduce((a, b) => (loads.get(region)![b]! < loads.get(region)![a]! - 0.01 ? b : a));
    const allowed = ({ id }: Block): number[] => {
      const from = Math.max(
        0,
        ...flow.before(id).map((caller) => (of.get(caller) ?? -1) - first + 1),
      );
      return Array.from({ length: count - this.#ahead.get(id)! - from }, (_, i) => from + i);
    };
    const keep = (block: Block, among: readonly number[]): number | undefined => {
      const column = kept?.(block.id);
      return column === undefined
        ? undefined
        : (among.find((one) => one >= column) ?? among.at(-1));
    };
    for (const block of this.#linked) {
      const among = allowed(block);
      put(
        block,
        keep(block, among) ?? among.find((one) => hasRoom(block, one)) ?? emptiest(block, among),
      );
    }
    // What nothing calls moves up to what it calls.
    for (const block of this.#linked) {
      if (flow.before(block.id).length > 0 || kept?.(block.id) !== undefined) continue;
      const end = Math.min(
        count,
        ...flow.after(block.id).map((to) => (of.get(to) ?? Infinity) - first),
      );
      const now = of.get(block.id)! - first;
      put(block, now, -1);
      put(block, allowed(block).findLast((one) => one < end && hasRoom(block, one)) ?? now);
    }
    const isNew = ({ id }: Block): number => Number(kept?.(id) === undefined);
    for (const block of this.#loose.toSorted((a, b) => isNew(a) - isNew(b)))
      put(block, keep(block, allowed(block)) ?? emptiest(block, allowed(block)));
  }
}

export const byName = (a: Block, b: Block): number =>
  a.name.localeCompare(b.name, 'en', { numeric: true });

/** Returns the Namespaces that others call and that call no other. */
function onlyCalled({ blocks, arcs }: Flow): string[] {
  const regions = new Map(blocks.map(({ id, region }) => [id, region]));
  const across = arcs.filter(({ from, to }) => regions.get(from) !== regions.get(to));
  const bound = new Set(across.map(({ from, to }) => regions.get(from === BROWSER ? to : from)));
  return [...new Set(across.map(({ to }) => regions.get(to)!))].filter((name) => !bound.has(name));
}

function sidesOf(flow: Flow, right: readonly string[]): [Side, Side] {
  const sideOf = (isRight: boolean): Side =>
    new Side(
      flow,
      flow.blocks.filter(({ region }) => right.includes(region) === isRight),
    );
  return [sideOf(false), sideOf(true)];
}

/** Numbers the columns without gaps. */
function closed(of: ReadonlyMap<string, number>, right: readonly string[]): Columns {
  const used = [...new Set(of.values())].sort((a, b) => a - b);
  return { of: new Map([...of].map(([id, column]) => [id, used.indexOf(column)])), right };
}

/** Returns the different ways to put the blocks into columns, the narrowest first. */
export function freshColumns(flow: Flow): Columns[] {
  const found = new Map<string, Columns>();
  const called = onlyCalled(flow);
  for (const right of called.length > 0 ? [[], called] : [[]]) {
    const [first, second] = sidesOf(flow, right);
    for (const left of EXTRA.left)
      for (const more of right.length > 0 ? EXTRA.right : [0])
        for (const slack of SLACKS) {
          const of = new Map<string, number>();
          first.spread(of, { first: 0, count: first.depth + left, slack });
          second.spread(of, { first: first.depth + left, count: second.depth + more, slack });
          const columns = closed(of, right);
          found.set([right.length, ...columns.of.values()].join(), columns);
        }
  }
  return [...found.values()];
}

/** Returns the columns in which the blocks of an earlier plan move only if their calls force them to. */
export function keptColumns(flow: Flow, former: Plan): Columns {
  const right = onlyCalled(flow).filter((name) => former.right.includes(name));
  const of = new Map<string, number>();
  let first = 0;
  for (const [i, side] of sidesOf(flow, right).entries()) {
    const own = flow.blocks.filter(({ region }) => right.includes(region) === (i === 1));
    const columns = own.flatMap(({ id }) => former.stacks.get(id)?.column ?? []);
    const start = Math.min(...columns);
    const count = Math.max(side.depth, ...columns.map((column) => column - start + 1));
    const kept = (id: string): number | undefined => {
      const column = former.stacks.get(id)?.column;
      return column === undefined ? undefined : column - start;
    };
    side.spread(of, { first, count, slack: 1, kept });
    first += count;
  }
  return closed(of, right);
}
