import * as v from 'valibot';
import { LECTURE } from '../../../../course/lessons/lecture/Lecture.ts';
import { lectureOutline } from '../../../../course/lessons/lecture/outline.ts';
import type { Deck } from '../../lectures/Deck.ts';

/** Returns a lecture that has only this step, so that drawing it costs the same in any recording. Throws if it is invalid. */
export function deckOfStep(step: object, language: string): Deck {
  const title = 'preview';
  const lecture = v.parse(LECTURE, {
    id: title,
    title,
    language,
    chapters: [{ title, steps: [step] }],
  });
  return { lecture, outline: lectureOutline(lecture) };
}
