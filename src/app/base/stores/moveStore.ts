import { create } from 'zustand';

/**
 * What leads to an item: a page `load`, a `link`, a `lookup` from a task and the `return` to it, Back or
 * Forward in the `history`, or a `fragment` that the user has entered.
 */
export type Way = 'load' | 'link' | 'lookup' | 'return' | 'history' | 'fragment';

interface Moves {
  /** The page is between two items. */
  readonly isMoving: boolean;
  /** The URL of the task from which the open article was looked up. */
  readonly returnTo: string | undefined;
}

export const useMoves = create<Moves>(() => ({ isMoving: false, returnTo: undefined }));

/** Records that a move has begun or ended. */
export function setMoving(isMoving: boolean): void {
  useMoves.setState({ isMoving });
}

/** Takes the way back from the current history entry, which keeps it over a reload. */
export function readReturn(): void {
  useMoves.setState({ returnTo: (window.history.state as Partial<Moves> | null)?.returnTo });
}
