import { create } from 'zustand';
import { openTab } from './viewStore.ts';

/** Command lines that wait for the terminal, whose code loads late. */
export const useTerminalLines = create<readonly string[]>(() => []);

/** Opens the terminal and runs a line there as if the user had typed it. */
export function typeInTerminal(line: string): void {
  useTerminalLines.setState((lines) => [...lines, line], true);
  openTab('terminal');
}

/** A line that waits to be put at the prompt, or ''. */
export const useProposedLine = create<string>(() => '');

/** Opens the terminal with a line at the prompt, and leaves Enter to the user. '' records that it is there. */
export function proposeLine(line: string): void {
  useProposedLine.setState(line, true);
  if (line !== '') openTab('terminal');
}

/** Records that the terminal has taken the lines that waited. */
export function clearTerminalLines(): void {
  useTerminalLines.setState([], true);
}
