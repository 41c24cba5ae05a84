import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { textWidth } from '../../base/kit/textWidth.ts';
import { isRecorded } from './Deck.ts';

const HEADING = /^\*\*(?:(?!\*\*).)+\*\*(?:\s|$)/s;
/** More lines make the type smaller instead of the picture. */
const EXTRA_LINES_MAX = 4;

/** Returns whether a text's bold words are part of a sentence, and not its heading. */
export function isProse(text: Text | undefined): boolean {
  return typeof text === 'string' && text.includes('**') && !HEADING.test(text);
}

/** Returns how many lines a recorded question needs below its heading, on a slide that is `ems` wide. */
export function extraLines(step: LectureStep, ems: number): number {
  if (step.kind !== 'question' || !isRecorded(step)) return 0;
  const linesOf = (text: Text | undefined): number =>
    typeof text === 'string' && text !== ''
      ? text
          .split('\n')
          .reduce((sum, line) => sum + (Math.ceil(textWidth(line, 1, 'mono') / ems) || 1), 0)
      : 0;
  const body = typeof step.text === 'string' ? step.text.replace(HEADING, '') : '';
  return Math.min(EXTRA_LINES_MAX, Math.max(linesOf(body), linesOf(step.after)));
}
