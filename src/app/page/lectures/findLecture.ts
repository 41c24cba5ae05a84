import { movedTo } from '../../../course/lessons/lecture/movedTo.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { releasedSteps } from '../../../course/lessons/lecture/releasedSteps.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { fragmentParameters, queryParameters } from '../../base/link/address.ts';
import { builtInLecture } from './builtInLecture.ts';
import { readClassName } from './class/className.ts';
import { findPlace } from './findPlace.ts';
import type { NamedLecture } from './NamedLecture.ts';
import type { Place } from './Walk.ts';

/** A lecture, and the slide at which it opens. */
export interface LinkedLecture {
  readonly entry: NamedLecture;
  readonly place: Place;
}

async function findNamed(name: string, query: URLSearchParams): Promise<Read<NamedLecture>> {
  const read = await builtInLecture(name);
  if (!read) return (await import('./findOwnLecture.ts')).findOwnLecture(name, query);
  return 'value' in read ? { value: { name, lecture: read.value } } : read;
}

function movedLink({ name, lecture, numbered }: NamedLecture, text: string): string | undefined {
  const steps = numbered ?? releasedSteps(name);
  const step = text.replace(/^\d+/, (number) => steps?.[Number(number) - 1] ?? number);
  const [id] = step.split('.');
  if (lectureOutline(lecture).some((entry) => entry.step.id === id)) return undefined;
  // A class has the steps of its chapter's lecture.
  const chapter = readClassName(name)?.chapter;
  const moved = movedTo(chapter ? `chapter-${chapter}` : name, id);
  return moved && `?${String(new URLSearchParams({ lecture: moved, step }))}`;
}

/** Reads `?lecture=` or `#lecture=CODE`, and `step=`. It needs no cluster. */
export async function findLecture({
  search,
  hash,
}: Pick<Location, 'search' | 'hash'>): Promise<Read<LinkedLecture> | undefined> {
  const [query, fragment] = [queryParameters(search), fragmentParameters(hash)];
  const source = fragment.has('lecture') ? fragment : query;
  const name = source.get('lecture');
  if (name === null) return undefined;
  const found = await findNamed(name, query);
  if ('problems' in found) return found;
  const step = source.get('step') ?? '';
  const place = findPlace(found.value, step);
  const moved = movedLink(found.value, step);
  if (moved) return findLecture({ search: moved, hash: '' });
  return 'value' in place ? { value: { entry: found.value, place: place.value } } : place;
}
