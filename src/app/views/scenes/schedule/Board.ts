import type { Point, Rect } from '../../../base/kit/geometry.ts';

/** The number of nodes that get a card where there is no room for all. */
export const BEST = 3;

/** The tray's width and padding, and the width of the slot at its right end, em. */
export const TRAY_EM = { width: 32, padding: 0.5, slot: 11.6 };

/** A node's card. */
export interface Card {
  readonly box: Rect;
  /** The area below its name. */
  readonly body: Rect;
  /** Where a single Pod lands. */
  readonly berth: Point;
  /** Where the API line enters the node. */
  readonly kubelet: Point;
  /** The stations on its upper edge, which an outline leaves free. */
  readonly ports: readonly Rect[];
}

/** The geometry of the map on which the scene is drawn. */
export interface Board {
  readonly width: number;
  /** Where the API line is free for the tray: between kubectl and the line's name. */
  readonly freeFrom: number;
  readonly freeTo: number;
  /** The font size, which is the unit of all drawings. */
  readonly em: number;
  readonly cards: ReadonlyMap<string, Card>;
  /** Where the scheduler's machine joins the API line. */
  readonly junction: Point;
  /** SVG path from the scheduler to the junction. */
  readonly way: string;
}
