import { create } from 'zustand';

/** Lines that are kept for the next visit. */
const LINES_MAX = 1000;

/** Lines typed in the terminal, oldest first: the shell adds to this very list. */
export const terminalHistory: string[] = [];

/** Grows with every line. */
export const useHistoryVersion = create(() => 0);

/** Is called after a line was added. */
export function lineAdded(): void {
  terminalHistory.splice(0, terminalHistory.length - LINES_MAX);
  useHistoryVersion.setState((n) => n + 1, true);
}
