import { versionIn } from '../../base/i18n/versionIn.ts';
import type { Passage } from './passages.ts';

const WORDS_PER_SECOND = 3;
/** The time for a look at a picture, s. */
const PICTURE_S = 6;

/** Estimates how long some passages take to read. A step's `takes` is the time of a talk, which is longer. */
export function minutesLeft(passages: readonly Passage[], language: string): number {
  const words = passages.flatMap(({ prose, text }) =>
    versionIn(prose ?? text ?? '', language, '').words.split(/\s+/),
  );
  return Math.ceil((words.length / WORDS_PER_SECOND + passages.length * PICTURE_S) / 60);
}
