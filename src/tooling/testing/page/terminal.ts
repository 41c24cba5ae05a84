import { currentUser, fill } from './actions.ts';
import { expectOne } from './expectShown.ts';
import { byId, bySelector } from './queries.ts';

/** The entry of `localStorage` that chooses the plain terminal, because xterm needs a browser. */
export const PLAIN_TERMINAL = { 'kubarium.terminal.plain': '1' };

const terminal = byId('region/terminal');

/** Enters a command, or several lines at once. */
export async function enterCommand(lines: string): Promise<void> {
  await fill(bySelector('.plain textarea', terminal), lines);
  await currentUser().keyboard('{Enter}');
}

export const expectOutput = (text: string | RegExp) =>
  expectOne(byId('terminal/log', terminal)).toHaveTextContent(text);
