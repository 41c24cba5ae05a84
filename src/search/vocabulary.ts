/// <reference types="vite/client" />
import { stem } from './english.ts';
import TERMS from './terms.txt?raw';

const groups = TERMS.split('\n')
  .filter((line) => line.includes(':') && !line.startsWith('#'))
  .map((line) => {
    const [english = [], korean = []] = line.split(':').map((side) => side.match(/\S+/g) ?? []);
    const phrases = english.filter((word) => word.includes('-'));
    const words = english.filter((word) => !phrases.includes(word));
    return { word: words[0], english: words.map(stem), phrases, korean };
  });

/** The English stems for each Korean word, with the closest translation first. Filler words have none. */
export const TRANSLATIONS: ReadonlyMap<string, readonly string[]> = new Map(
  groups.flatMap(({ english, korean }) => korean.map((word) => [word, english] as const)),
);

/** Replaces idioms such as "start over", whose words would mislead the search, with one word each. */
export function replacePhrases(query: string): string {
  let text = `-${query.toLowerCase().replace(/[^a-z\d]+/g, '-')}-`;
  text = text.replace(/-every-[a-z\d]+-(minute|hour|day|week)s-/, '-every-$1-');
  for (const { word, phrases } of groups)
    for (const phrase of phrases) text = text.replace(`-${phrase}-`, `-${word}-`);
  return text.replaceAll('-', ' ');
}

/** Returns the stems that are listed together with an English stem. */
export function synonymsOf(term: string): readonly string[] {
  return groups
    .filter(({ english }) => english.includes(term))
    .flatMap(({ english }) => english.filter((other) => other !== term));
}
