/** The shortest time that a sentence stays, ms. */
const LEAST_MS = 1500;
/** A Hangul syllable carries about as much as two letters; assumed: 14 and 28 a second. */
const SYLLABLE_MS = 72;
const LETTER_MS = 36;
/** Time for a message of Kubernetes and the line that explains it. */
const EXPLAINED_MS = 3500;

/** Returns how long a caption takes to read, ms. `factor` is 1 for an average reader. */
export function readingMs(text: string, factor: number, explained = false): number {
  const letters = text.replace(/[*`]/g, '').length;
  const syllables = text.match(/[가-힣]/g)?.length ?? 0;
  const ms = syllables * SYLLABLE_MS + (letters - syllables) * LETTER_MS;
  return Math.max(LEAST_MS, (ms + (explained ? EXPLAINED_MS : 0)) * factor);
}
