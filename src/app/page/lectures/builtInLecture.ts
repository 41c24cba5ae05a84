import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';

const PARSED = import.meta.glob<Read<Lecture>>('../../../course/scenarios/lectures/*.yaml', {
  query: '?lecture',
  import: 'default',
});

const SOURCES = import.meta.glob<string>('../../../course/scenarios/lectures/*.yaml', {
  query: '?raw',
  import: 'default',
});

const pathOf = (id: string): string => `../../../course/scenarios/lectures/${id}.yaml`;

/** Downloads a built-in lecture. Resolves to undefined if none has the id. */
export async function builtInLecture(id: string): Promise<Read<Lecture> | undefined> {
  return PARSED[pathOf(id)]?.();
}

/** Downloads the file of a built-in lecture. Resolves to undefined if none has the id. */
export async function builtInLectureSource(id: string): Promise<string | undefined> {
  return SOURCES[pathOf(id)]?.();
}
