import type { Revision } from '../../../course/lessons/course/revision.ts';
import { checksumOf } from '../../../course/lessons/course/revision.ts';
import { importedRevision } from '../../base/documents/importDocuments.ts';
import type { SavedDocument } from '../../base/documents/SavedDocument.ts';
import { newId } from '../../base/kit/newId.ts';
import { storage } from '../../base/kit/storage.ts';

/** A course keeps its origin when a file or a link replaces its document. The document's own copy is for backups. */
const storageKey = (key: string): string => `kubarium.courseOrigin.1.${key}`;

/** Returns the origin and revision with which a saved course is shared. */
export function revisionOf(document: SavedDocument): Revision {
  const { key, at } = document;
  const origin = document.origin ?? storage.read(storageKey(key)) ?? checksumOf(`${key} ${at}`);
  return importedRevision(document) ?? { origin, revision: Math.floor(at) };
}

/** Returns the origin of the user's next version of a course. Editing someone else's begins a new one. */
export function claimOrigin(key: string, before: SavedDocument | undefined): string {
  const origin =
    before && !importedRevision(before)
      ? revisionOf(before).origin
      : (storage.read(storageKey(key)) ?? checksumOf(newId()));
  storage.write(storageKey(key), origin);
  return origin;
}
