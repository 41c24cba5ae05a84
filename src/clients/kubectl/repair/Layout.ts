import type { Field } from '../../../engine/api/fields/Field.ts';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import type { Entry, LineReading } from './readEntries.ts';

/** What it takes to assume a slip, or to leave a fault as it is. An ordinary slip costs 1. */
export const COSTS = {
  slip: 1,
  /** A line that must move as far as the one above it. */
  sameMove: 0.3,
  /** Of two moves with the same result, the one of fewer lines is the likelier. */
  movedLine: 0.01,
  /** Few slips are three, or more than four, columns wide. */
  farMove: 0.3,
  /** A map takes any key, so it is little evidence that a line fits there. */
  intoMap: 0.3,
  spaceAfterDash: 0.7,
  /** Quotes make anything fit. */
  quote: 1.6,
  spelling: 0.6,
  missingLevel: 1.2,
  furtherLevel: 0.6,
  extraLevel: 1.3,
  unevenStep: 0.4,
  /** A list in the column of its key where the others are indented, or the reverse. */
  otherListStep: 0.2,
  /** A Pod can have `resources` too, but nearly all are a container's. */
  podResources: 0.6,
  emptyValue: 0.6,
  requiredField: 0.7,
  /** A key that is unknown or repeated, or a value of the wrong shape. */
  misfit: 2.2,
  /** Plain text that continues on the next line. */
  folded: 2.4,
  unreadable: 4,
} as const;

/** How far a document usually indents a block, and a list. */
export interface Style {
  readonly step: number;
  readonly listStep: number;
}

/** A map or a list that further lines can join. */
export interface Block {
  readonly field: Field;
  readonly isList: boolean;
  /** The column in which its lines are written, and the one in which they belong. */
  readonly column: number;
  readonly target: number;
  /** The key that opens it, and the keys or the labels of its latest lines. */
  readonly owner: string;
  readonly keys: readonly string[];
  /** The number of its lines so far. */
  readonly size: number;
  /** It is inside of a field that is unknown or has the wrong shape, so anything fits. */
  readonly isUnknown?: boolean | undefined;
  /** It takes no further line. */
  readonly isClosed?: boolean;
  readonly outer: Block | undefined;
}

/** Where an entry belongs, and how it is written there. */
export interface Placement {
  readonly entry: Entry;
  readonly reading: LineReading;
  /** The indentation and any hyphen. It is undefined if the line is removed. */
  readonly lead: string | undefined;
  /** The lines of the missing levels above it. */
  readonly added: readonly string[];
  readonly changes: readonly TextError[];
  readonly previous: Placement | undefined;
}

/** One way to understand the entries of a document, up to the `last` one. */
export interface Layout {
  readonly cost: number;
  /** A hash that is the same for layouts with the same object. */
  readonly meaning: number;
  readonly block: Block;
  /** The field of the last line, if the value is still to come. */
  readonly opened: Field | undefined;
  readonly last: Placement | undefined;
}

/** Returns the columns by which the text of a line moves to the right. */
export function shiftOf(placement: Placement | undefined): number {
  return placement?.lead === undefined ? 0 : placement.lead.length - placement.reading.column;
}

/** Adds a number to a hash. */
export function mixed(hash: number, value: number): number {
  return (Math.imul(hash, 16_777_619) + value + 1) | 0;
}
