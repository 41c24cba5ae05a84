import type { Text } from '../Lesson.ts';
import type { LectureStep } from './Lecture.ts';

/** A longer sentence without a bold beginning is a paragraph. */
const HEADLINE_MAX = 90;

/** Returns a slide's sentence, unless that is the caption of a beat or a hop. */
export function sentenceAt(step: LectureStep, slide: number, isLast: boolean): Text | undefined {
  if (slide === 0) return step.text;
  if (isLast && 'after' in step && step.after) return step.after;
  return step.kind === 'do' ? step.hops?.[slide - 1]?.text : undefined;
}

/** Splits a slide's sentence into its headline and the rest. Either can be empty. */
export function splitHeadline(words: string, hasProse: boolean): readonly [string, string] {
  const [, bold, rest = ''] = /^\*\*((?:(?!\*\*).)+)\*\*(?:\s+(.*))?$/s.exec(words) ?? [];
  if (bold) return [bold, hasProse ? '' : rest];
  return hasProse || words.length <= HEADLINE_MAX ? [words, ''] : ['', words];
}

/** Returns the prose of one of the slides that a step lists. A single text belongs to the first. */
export function proseAt(step: LectureStep, slide: number): Text | undefined {
  if (step.kind === 'question' && slide > 0) return step.explanation;
  if (!Array.isArray(step.prose)) return slide === 0 ? step.prose : undefined;
  const isForHopsOnly = step.kind === 'do' && step.prose.length === step.hops?.length;
  return step.prose[isForHopsOnly ? slide - 1 : slide];
}
