import { kindOfResource } from '../api/kinds.ts';
import type { Actor } from '../sim/Actor.ts';
import { Informer } from './Informer.ts';

/** Returns Go's name for the type of the objects in a collection, as a reflector logs it. */
export function goTypeAt(path: string): string {
  const [, version = '', resource = ''] = /^\/apis?\/(.+)\/(\w+)$/.exec(path) ?? [];
  return `*v1.${kindOfResource(version, resource)?.kind ?? 'PartialObjectMetadata'}`;
}

/** Returns the collection whose list a step of an informer handles; undefined for any other step. */
export function listedCollection(actor: Actor, step: string) {
  const informer = step.endsWith('.listed') && actor.parts.get(step.replace(/\.\w+$/, ''));
  if (!(informer instanceof Informer)) return undefined;
  const { path } = informer.options;
  return { path, type: goTypeAt(path) };
}
