import { stringify } from 'yaml';
import { writtenLecture } from './writtenLecture.ts';

const SUFFIX = '-slides';
const ID_MAX = 63;

function rewritten(source: string, idOf: (id: string) => string): string {
  const lecture = writtenLecture(source);
  const noted = lecture.chapters
    .flatMap(({ steps }) => steps)
    .filter(({ notes, ask }) => notes ?? ask);
  for (const step of noted) {
    delete step.notes;
    delete step.ask;
  }
  return noted.length > 0
    ? stringify(
        { ...lecture, id: idOf(lecture.id!) },
        { aliasDuplicateObjects: false, lineWidth: 0 },
      )
    : source;
}

/** Returns a lecture without its speaker notes. One that has none stays as it is written. */
export function withoutNotes(source: string): string {
  return rewritten(source, (id) => id);
}

/** Returns the ID of a lecture's copy without notes. It differs, so that the copy never replaces the original. */
export function idWithoutNotes(id: string): string {
  return id.slice(0, ID_MAX - SUFFIX.length) + SUFFIX;
}

/** Does the same as `withoutNotes` for a lecture that is shared outside a course, where the copy has its own ID. */
export function copyWithoutNotes(source: string): string {
  return rewritten(source, idWithoutNotes);
}
