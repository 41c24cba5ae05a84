import i18next from 'i18next';
import { translate } from '../../base/kit/translate.ts';
import { findHint } from './findHint.ts';
import ENGLISH from './shellHints.en.json';
import type { Entry } from './TerminalSession.ts';

/** A longer text is a program's output. */
const HINT_MAX = 4000;

function translateHint(line: string): string {
  const hint = findHint(line);
  return hint ? translate(hint.key, { ns: 'shellHints', replace: hint.values }) : line;
}

/** Translates those lines of a text that are the terminal's own hints. */
export function translateHints(text: string): string {
  return text.split('\n').map(translateHint).join('\n');
}

/**
 * Returns an entry's text with the terminal's own hints in the page's language. The programs write
 * English, so that files, pipes and the command line get the same bytes in every language.
 */
export function inPageLanguage({ by, text }: Entry): string {
  if (!i18next.isInitialized || i18next.language === 'en' || text.length > HINT_MAX) return text;
  if (by === 'err') return translateHints(text);
  const help = (['help', 'imageHelp'] as const).find((key) => text === ENGLISH[key]);
  return by === 'out' && help ? translate(help, { ns: 'shellHints' }) : text;
}
