import { textWidth } from '../../../../clients/terminal/textWidth.ts';
import type { Entry } from '../../../panels/terminal/TerminalSession.ts';
import { withoutEscapes } from '../../../panels/terminal/withoutEscapes.ts';

/** The width of a character of the terminal, in the size of its type. */
const CHARACTER = 0.5;
/** Type shrinks to this share of its size before the rows of a table wrap. */
const LEAST_SHARE = 0.73;
/** No screen has more rows. */
const ROWS_MAX = 60;

/** Returns the last command with its output: the ID of its entry, and the widths of its lines. */
export function lastCommand(entries: readonly Entry[]) {
  const from = entries.findLastIndex(({ by }) => by === 'input');
  const shown = entries.slice(Math.max(0, from)).slice(-ROWS_MAX);
  const text = shown.map(({ prompt, text: own }) => prompt + own).join('');
  const lines = withoutEscapes(text).split('\n').slice(-ROWS_MAX);
  return { id: entries[from]?.id, widths: lines.map(textWidth) };
}

/** Returns the number of rows that lines take in a width, at a type size. */
export function rowsOf(widths: readonly number[], width: number, type: number): number {
  const columns = Math.floor(width / (type * CHARACTER));
  return widths.reduce((rows, one) => rows + Math.max(1, Math.ceil(one / columns)), 0);
}

/** Returns the type size at which the lines of a command's output do not wrap, if that is still legible. */
export function typeFor([, ...output]: readonly number[], width: number, type: number): number {
  const fitting = Math.floor(width / (Math.max(1, ...output) * CHARACTER));
  return fitting < type * LEAST_SHARE - 1 ? type : Math.min(type, fitting);
}
