import MiniSearch from 'minisearch';
import { keystrokes } from '../../protocol/keystrokes.ts';
import type { Meanings } from './vocabulary.ts';
import { TRANSLATIONS } from './vocabulary.ts';

const LONGEST_WORD = Math.max(...[...TRANSLATIONS.keys()].map((word) => word.length));

/** Particles, and the endings that turn a noun into a verb or a sentence. */
const ENDING =
  /(?:(?:하|되|시키)[가-힣]{0,3}|[합됩습입]니[다까]|[해돼했됐][가-힣]{0,2}|[한할된될]|[할될]까요|인가요|인데|[나까어아예에세]요|으?려면|는[데지]|들?(?:에서|에게|한테|으로|부터|까지|처럼|보다|마다|끼리|이랑|이란|[에로와과랑란])?[은는이가을를의도만]?)$/;

/** A word of a Korean text. `english` is undefined if the vocabulary does not have it. */
interface KoreanWord {
  readonly word: string;
  readonly english: Meanings | undefined;
}

/** Returns the longest word of the vocabulary that a text starts with. */
function knownStart(text: string): string | undefined {
  for (let length = Math.min(text.length, LONGEST_WORD); length > 1; length--)
    if (TRANSLATIONS.has(text.slice(0, length))) return text.slice(0, length);
  return undefined;
}

/** Splits what is written without spaces into known words. What follows the last one is usually an ending. */
function splitWord(written: string): readonly string[] {
  const words: string[] = [];
  for (let at = 0; at < written.length;) {
    const known = knownStart(written.slice(at));
    if (known && words.length === 0 && at > 1) words.push(written.slice(0, at).replace(ENDING, ''));
    if (known) words.push(known);
    at += known?.length ?? 1;
  }
  return words.length > 0 ? words : [written.replace(ENDING, '')];
}

/** Returns the Korean words of a text without particles and endings, regardless of how terms are spaced. */
export function koreanWords(text: string): readonly KoreanWord[] {
  const joined: string[] = [];
  const spaced = text.match(/[가-힣ㄱ-ㅎ]+/g) ?? [];
  for (const [at, written] of spaced.entries()) {
    const previous = joined.at(-1) ?? '';
    const ahead = written + (spaced[at + 1] ?? '');
    const continues = previous && (knownStart(previous + ahead) ?? '').length > previous.length;
    joined.push(continues ? joined.pop() + written : written);
  }
  return joined
    .flatMap(splitWord)
    .map((word) => ({ word, english: TRANSLATIONS.get(word) }))
    .filter(({ word, english }) => (english ? english.length > 0 : word.length > 1));
}

/** Returns each pair of adjacent syllables, which lets an unknown word match in any inflection. */
export function syllablePairs(word: string): readonly string[] {
  return Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2));
}

/** Returns the terms to index. Known words are indexed in English, so both languages share one index. */
export function koreanTerms(text: string): readonly string[] {
  return koreanWords(text).flatMap(({ word, english }) => english?.[0]?.[0] ?? syllablePairs(word));
}

// As keystrokes, a typo differs from the word by one character, and a half-typed word is a prefix.
const spellings = new MiniSearch({ fields: ['id'], processTerm: keystrokes });
spellings.addAll([...TRANSLATIONS.keys()].map((id) => ({ id })));

/** Translates a word that is misspelled or not completely typed. */
export function guessTranslation(word: string): Meanings {
  const fuzzy = word.length > 4 ? 2 : word.length > 2 && 1;
  const [closest] = spellings.search(word, { prefix: true, fuzzy });
  return TRANSLATIONS.get(closest?.id as string) ?? [];
}
