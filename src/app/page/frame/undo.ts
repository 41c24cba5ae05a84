import { director } from '../../base/stores/Director.ts';
import type { Playback } from '../../base/stores/playback.ts';
import { usePlayback } from '../../base/stores/playback.ts';

/** Drops the last change. The history that contains it is kept as a branch. */
export function undo(): void {
  director.undo();
}

/** Returns to the end of the branch that Undo has left. */
export function redo({ branch, until }: NonNullable<Playback['undone']>): void {
  director.seek(until, { branch, resume: usePlayback.getState().playing });
}

/** Seeks to the end of this branch. */
export function backToNow(until: number): void {
  director.seek(until);
}
