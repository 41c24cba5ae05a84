import type { Read } from '../../../lessons/readDocument.ts';
import { fragmentParameters, queryParameters } from '../../base/link/address.ts';
import { builtInLecture } from './builtInLecture.ts';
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
  const place = findPlace(found.value, source.get('step') ?? '');
  return 'value' in place ? { value: { entry: found.value, place: place.value } } : place;
}
