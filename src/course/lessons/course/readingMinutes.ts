import type { Text } from '../Lesson.ts';

const WORDS_PER_MINUTE = 180;
const PICTURES_PER_MINUTE = 10;

/** Estimates how long it takes to read some passages and to look at the picture of each. */
export function readingMinutes(passages: readonly Text[]): number {
  // A translation takes as long as the first language, however few spaces it has.
  const words = passages
    .map((passage) => (typeof passage === 'string' ? passage : Object.values(passage)[0]!))
    .flatMap((passage) => passage.split(/\s+/));
  return Math.ceil(words.length / WORDS_PER_MINUTE + passages.length / PICTURES_PER_MINUTE);
}
