import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { releasedSteps } from '../../../course/lessons/lecture/releasedSteps.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import type { NamedLecture } from './NamedLecture.ts';
import type { Place } from './Walk.ts';

/**
 * Reads a step's id or its number from 1, with the number of a slide after a dot. A released step that
 * was dropped leads to the next one that is left.
 */
export function findPlace(entry: NamedLecture, text: string): Read<Place> {
  const [, name = '.', slide = '1'] = /^([^.]*)(?:\.([1-9]\d*))?$/.exec(text) ?? [];
  const ids = lectureOutline(entry.lecture).map(({ step }) => step.id);
  const numbered = entry.numbered ?? releasedSteps(entry.name) ?? ids;
  const id = ids.includes(name) || numbered.includes(name) ? name : numbered[Number(name || 1) - 1];
  // `refusal` would bring the YAML parser into an article's first download.
  if (id === undefined) return { problems: [{ line: 0, code: 'noStep', detail: text }] };
  if (ids.includes(id)) return { value: { step: ids.indexOf(id), slide: Number(slide) - 1 } };
  const next = numbered.slice(numbered.indexOf(id)).find((later) => ids.includes(later))!;
  return { value: { step: ids.indexOf(next), slide: 0 } };
}
