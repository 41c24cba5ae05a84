import type { Entry } from './TerminalSession.ts';

/** Returns how an entry is coloured. The terminal's own hints and notes are no errors. */
export function toneOf({ by, text }: Entry): Entry['by'] | 'hint' | 'note' {
  if (by !== 'err') return by;
  return text.startsWith('hint: ') ? 'hint' : text.startsWith('note: ') ? 'note' : 'err';
}
