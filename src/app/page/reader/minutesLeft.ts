import { readingMinutes } from '../../../lessons/course/readingMinutes.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import type { Passage } from './passages.ts';

/** Estimates how long some passages take to read. A step's `takes` is the time of a talk, which is longer. */
export function minutesLeft(passages: readonly Passage[], language: string): number {
  return readingMinutes(
    passages.map(({ prose, text }) => versionIn(prose ?? text ?? '', language, '').words),
  );
}
