import type { Point } from '../../../base/kit/geometry.ts';

/** The drops that move along a line. */
export interface Drops {
  readonly id: string;
  readonly points: readonly Point[];
  readonly width: number;
  /** The distance between two drops, px. */
  readonly apart: number;
  /** Shifts its drops against those of the lines beside it, 0 to 1. */
  readonly phase: number;
  /** The failing part, 0 to 1. */
  readonly failing: number;
}

/** Drops with the ribbon that covers a wire of the Application diagram. */
export interface Strand extends Drops {
  /** The wire beneath it, which is hidden because the ribbon may run beside it. */
  readonly wire: readonly Point[];
  /** The length of the wire's tip, which is hidden too; 0 without one. */
  readonly tip: number;
  /** It ends in the socket of a Pod's tile. */
  readonly isPlugged: boolean;
  /** Where its failing calls end. */
  readonly cross: Point | undefined;
}
