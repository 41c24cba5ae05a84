import type { Named } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';

/** All that one or more actions have done to an object with one uid. */
export interface ObjectChange extends Named {
  readonly uid: string;
  /** Undefined if they have created it. */
  readonly before: Stored | undefined;
  /** The object after the first and after the last write, and the revisions of these writes. */
  readonly first: Stored;
  readonly latest: Stored;
  readonly from: number;
  readonly to: number;
  /** They have deleted it, although it may still be terminating. */
  readonly isGone: boolean;
  /** A request of the user was aimed at it. */
  readonly isDirect: boolean;
}

/** Joins two changes of the same object. */
export function joinChanges(a: ObjectChange | undefined, b: ObjectChange): ObjectChange {
  if (!a) return b;
  const { latest, to } = a.to > b.to ? a : b;
  const [isGone, isDirect] = [a.isGone || b.isGone, a.isDirect || b.isDirect];
  return { ...(a.from <= b.from ? a : b), latest, to, isGone, isDirect };
}
