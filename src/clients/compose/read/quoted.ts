import { literal } from '../../../protocol/markup.ts';

const QUOTED_MAX = 80;

/** Marks a text of the Compose file as code in a note, shortened if it is long. */
export function quoted(text: string | number): string {
  const line = String(text).replace(/\s+/g, ' ').trim() || '""';
  return `\`${literal(line.length > QUOTED_MAX ? `${line.slice(0, QUOTED_MAX - 1)}…` : line)}\``;
}
