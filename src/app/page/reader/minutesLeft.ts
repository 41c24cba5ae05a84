import { readingMinutes } from '../../../course/lessons/course/readingMinutes.ts';
import type { Passage } from './passages.ts';

/** Estimates how long some passages take to read. A step's `takes` is the time of a talk, which is longer. */
export function minutesLeft(passages: readonly Passage[]): number {
  return readingMinutes(passages.map(({ prose, text }) => prose ?? text ?? ''));
}
