import type { Existence, ValueChange } from '../../../../base/draw/change.ts';

/** A written field with both of its values; '' means that it is not set. */
export interface FieldChange {
  readonly path: string;
  readonly name: string;
  readonly was: string;
  readonly now: string;
}

/** How an object differs from the state that it is compared with. */
export interface ObjectChange {
  readonly is?: Existence | undefined;
  readonly fields: readonly FieldChange[];
  /** The number of a workload's ready Pods. */
  readonly ready?: ValueChange | undefined;
  /** The IP that a deleted Pod was called by, or that of its replacement. */
  readonly address?: ValueChange | undefined;
}

/** The changed objects by key. */
export interface Changes {
  readonly objects: ReadonlyMap<string, ObjectChange>;
  /** A moment shows both values of a field, and each of two runs only its own. */
  readonly side: 'both' | 'was' | 'now';
}

export const NO_CHANGES: Changes = { objects: new Map(), side: 'both' };
