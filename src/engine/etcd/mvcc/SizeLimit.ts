/** A member's history and log keep at least this many bytes of writes, and at most twice as many. */
export const HISTORY_BYTES = 16 << 20;

/** A place in the history and in the log. */
interface Mark {
  readonly revision: number;
  readonly index: number;
}

/** Counts the bytes of the applied writes. It depends only on the log, so all members agree. */
export interface SizeLimit {
  /** The history and the log up to here are dropped. */
  readonly dropped: Mark;
  /** The next place up to which they will be dropped, and the bytes that were written since. */
  readonly next: Mark;
  readonly bytes: number;
}

const START: Mark = { revision: 0, index: 0 };

/** The count of a store without writes. */
export const NOTHING_WRITTEN: SizeLimit = { dropped: START, next: START, bytes: 0 };

/** Counts a write that was applied at a place. */
export function withWrite({ dropped, next, bytes }: SizeLimit, size: number, at: Mark): SizeLimit {
  return bytes + size < HISTORY_BYTES
    ? { dropped, next, bytes: bytes + size }
    : { dropped: next, next: at, bytes: 0 };
}
