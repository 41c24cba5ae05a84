import { director } from '../stores/Director.ts';

/** Goes to the moment before the last change: the future in which it was made is kept. */
export function undo(): void {
  director.undo();
}

/** Seeks to the end of this branch. */
export function backToNow(until: number): void {
  director.seek(until);
}
