import type { Point, Rect } from '../../../../base/kit/geometry.ts';

// All lengths are in em of a card's name.

/** The least room between two stacks. */
export const GAP = 0.55;
/** Lines are level for this far before a column, which is the room of a disc and a tip. */
export const INLET = 1.25;
/** The x of the browser's wire. */
export const TRUNK_X = 0.45;

export interface PlacedStack extends Rect {
  readonly column: number;
}

export interface Region {
  readonly name: string;
  readonly box: Rect;
  /** The room of its name, which no line crosses. */
  readonly label: Rect;
}

/** Where everything of an overview is. */
export interface Plan {
  readonly width: number;
  readonly height: number;
  readonly stacks: ReadonlyMap<string, PlacedStack>;
  readonly cards: ReadonlyMap<string, Rect>;
  readonly columns: readonly Pick<Rect, 'x' | 'w'>[];
  /** There are none for a single Namespace, or if the cards fit only without them. */
  readonly regions: readonly Region[];
  /** The stacks that name their Namespace, because it has no region. */
  readonly noted: ReadonlySet<string>;
  /** By link, the y at which it passes each column between its ends, from left to right. */
  readonly lanes: ReadonlyMap<string, readonly number[]>;
  /** The Namespaces that stand at the right of the others. */
  readonly right: readonly string[];
  /** Where the browser's wire begins, if there is one. */
  readonly origin: Point | undefined;
}
