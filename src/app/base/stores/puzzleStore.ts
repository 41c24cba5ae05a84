import { create } from 'zustand';
import type { Puzzle } from '../../../protocol/problems.ts';

/** The newest puzzle of the shown moment. */
export const usePuzzle = create<Puzzle | null>(() => null);

/** Returns whether a puzzle keeps its cause hidden. */
export function isSecret(puzzle: Puzzle | null): boolean {
  return puzzle?.state === 'open' && !puzzle.isRevealed;
}

/** Takes the worker's newest puzzle. */
export function setPuzzle(puzzle: Puzzle | null): void {
  usePuzzle.setState(puzzle, true);
}
