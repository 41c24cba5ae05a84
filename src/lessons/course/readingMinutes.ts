const WORDS_PER_MINUTE = 180;
const PICTURES_PER_MINUTE = 10;

/** Estimates how long it takes to read some passages and to look at the picture of each. */
export function readingMinutes(passages: readonly string[]): number {
  const words = passages.flatMap((passage) => passage.split(/\s+/));
  return Math.ceil(words.length / WORDS_PER_MINUTE + passages.length / PICTURES_PER_MINUTE);
}
