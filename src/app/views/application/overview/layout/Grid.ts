import { sumOf } from '../../../../base/kit/sumOf.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import { BROWSER } from '../../Places.ts';
import type { Columns } from './columns.ts';
import type { Arc, Flow } from './Flow.ts';
import { GAP } from './Plan.ts';
import { type Block, regionNameWidth } from './Shape.ts';

/** The height that a line takes where it passes a column. */
const LANE_H = 0.42;
/** The room between two columns: the least, the usual, what each further line adds, and the most. */
const GUTTER = { least: 2.35, usual: 2.7, line: 0.4, most: 7.5 };
/** The room in a region above and below its cards, and that between two regions. */
export const REGION = { head: 1.45, foot: 0.45, gap: 0.55 };
/** The room before the first column, for its discs, and after the last. Regions and the browser's wire add theirs. */
export const MARGIN = { left: 0.85, right: 0.8, region: 0.6, browser: 1.1 };

/** A block, or the lane of one or more lines, in a column. */
export interface Item {
  readonly id: string;
  readonly block?: Block;
  readonly region: string;
  /** Includes the least gap around it. */
  readonly h: number;
  readonly isLoose: boolean;
  readonly before: Item[];
  readonly after: Item[];
  /** Its middle. While a column is ordered, this is its share of the column's height. */
  y: number;
}

/** The blocks and lanes of each column, and the room that they need. */
export class Grid {
  readonly columns: Item[][] = [];
  readonly right: readonly string[];
  /** The Namespaces at the left and at the right, from the top. */
  readonly sides: readonly (readonly string[])[];
  /** The first column of the right side. */
  readonly split: number;
  readonly hasRegions: boolean;
  readonly isEntered: boolean;
  /** The lanes of each arc. */
  readonly lanes = new Map<string, Item[]>();
  readonly widths: readonly number[];
  /** The least and the wanted room after each column but the last. */
  readonly gutters: readonly { readonly least: number; readonly wanted: number }[];
  readonly #items = new Map<string, Item>();

  constructor(flow: Flow, { of, right }: Columns, regions: readonly string[]) {
    this.right = right;
    this.sides = [false, true].map((isRight) =>
      regions.filter((name) => right.includes(name) === isRight),
    );
    this.hasRegions = regions.length > 1;
    this.isEntered = flow.after(BROWSER).length > 0;
    for (const block of flow.blocks) {
      const { id, region, h } = block;
      this.#add(of.get(id)!, { id, block, region, h: h + GAP, isLoose: flow.isLoose(id) });
    }
    const split = this.columns.findIndex(([item]) => right.includes(item!.region));
    this.split = split < 0 ? this.columns.length : split;
    const long = flow.arcs.filter(({ from, to }) => of.get(to)! - (of.get(from) ?? -1) > 1);
    for (const arc of flow.arcs) this.#join(arc, of, long);
    this.widths = this.columns.map((items, i) => {
      const names =
        this.hasRegions && (i === 0 || i === this.split) ? this.sides[Math.sign(i)]! : [];
      return Math.max(...items.map(({ block }) => block?.w ?? 0), ...names.map(regionNameWidth));
    });
    this.gutters = this.columns.slice(0, -1).map((items, i) => {
      const lines = sumOf(items.map(({ after }) => after.length));
      const edge = i + 1 === this.split ? REGION.gap + MARGIN.region / 2 : 0;
      const wanted = Math.min(GUTTER.most, GUTTER.usual + GUTTER.line * Math.max(0, lines - 1));
      return {
        least: GUTTER.least + edge,
        wanted: lines === 0 ? GUTTER.least + edge : wanted + edge,
      };
    });
  }

  get laneCount(): number {
    return sumOf(this.columns.map((items) => items.filter(({ block }) => !block).length));
  }

  /** The x of the first column. */
  get left(): number {
    return (
      MARGIN.left + (this.hasRegions ? MARGIN.region : 0) + (this.isEntered ? MARGIN.browser : 0)
    );
  }

  /** Returns the height that the cards and lanes of a region need. */
  heightOf(region: string): number {
    const heights = this.columns.map((items) =>
      sumOf(items.map((item) => (item.region === region ? item.h : 0))),
    );
    return Math.max(...heights);
  }

  sizeWith(gutter: 'least' | 'wanted'): Size {
    const around = this.hasRegions ? REGION.head + REGION.foot + REGION.gap : 0;
    const heights = this.sides.map((names) =>
      sumOf(names.map((name) => this.heightOf(name) + around)),
    );
    return {
      width:
        this.left +
        sumOf(this.widths) +
        sumOf(this.gutters.map((one) => one[gutter])) +
        MARGIN.right,
      height: Math.max(...heights) - (this.hasRegions ? REGION.gap : 0),
    };
  }

  #add(column: number, own: Omit<Item, 'before' | 'after' | 'y'>): Item {
    const item = { ...own, before: [], after: [], y: 0 };
    this.#items.set(item.id, item);
    (this.columns[column] ??= []).push(item);
    return item;
  }

  /** Leads an arc through the columns between its ends. Arcs share their lanes only if they share an end. */
  #join({ id, from, to, isTurned }: Arc, of: Columns['of'], long: readonly Arc[]): void {
    const [start, end] = [this.#items.get(from), this.#items.get(to)!];
    const fans =
      long.filter((arc) => arc.from === from).length > long.filter((arc) => arc.to === to).length;
    const owner = isTurned ? id : fans || !start ? `${from}>` : `>${to}`;
    const lanes: Item[] = [];
    for (let column = (of.get(from) ?? -1) + 1; column < of.get(to)!; column++) {
      const { region } = column < this.split ? (start ?? end) : end;
      const lane = { id: `${owner} ${column} ${region}`, region, h: LANE_H, isLoose: false };
      lanes.push(this.#items.get(lane.id) ?? this.#add(column, lane));
    }
    this.lanes.set(id, lanes);
    const passed = [...(start ? [start] : []), ...lanes, end];
    for (const [i, item] of passed.slice(1).entries()) {
      if (item.before.includes(passed[i]!)) continue;
      item.before.push(passed[i]!);
      passed[i]!.after.push(item);
    }
  }
}
