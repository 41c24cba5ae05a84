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

/** The English stems for each meaning of a Korean word, with the closest translation first. */
export type Meanings = readonly (readonly string[])[];

function readTranslations(): ReadonlyMap<string, Meanings> {
  const translations = new Map<string, Meanings>();
  for (const { english, korean } of groups)
    for (const word of korean)
      translations.set(
        word,
        english.length > 0 ? [...(translations.get(word) ?? []), english] : [],
      );
  return translations;
}

/** The meanings of each Korean word. Filler words have none. */
export const TRANSLATIONS = readTranslations();

/** Replaces idioms such as "start over", whose words would mislead the search, with one word each. */
export function replacePhrases(query: string): string {
  let text = `-${query.toLowerCase().replace(/[^a-z\d]+/g, '-')}-`;
  text = text.replace(/-every-[a-z\d]+-(minute|hour|day|week)s-/, '-every-$1-');
  // The number in a quantity is only an example.
  text = text.replace(/-\d{2,}m(?=-)/g, '-millicore').replace(/-\d+([mg](?:ib?|b))(?=-)/g, '-$1');
  text = text.replace(/-(vs|versus)-/, '-difference-');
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
