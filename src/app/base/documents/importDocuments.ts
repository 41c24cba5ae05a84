import { isNumberedCopy, unusedId } from '../../../course/lessons/class/unusedId.ts';
import type { Revision } from '../../../course/lessons/course/revision.ts';
import { readRevision } from '../../../course/lessons/course/revision.ts';
import { newId } from '../kit/newId.ts';
import { askAboutCopy } from './copyStore.ts';
import {
  documentsOf,
  findDocument,
  listTrash,
  newVersion,
  putInTrash,
  setCurrent,
  takeFromTrash,
} from './documents.ts';
import type { NewDocument, SavedDocument } from './SavedDocument.ts';
import { asRemoved, hasAllOf, slotOf } from './SavedDocument.ts';
import { withKey } from './withKey.ts';

// Every document that the user did not just edit comes in through `admit`. A different document with
// the same key never displaces the listed one: it is listed beside it, under a numbered key. Only
// `updateDocument` replaces one.

/**
 * Returns the listed documents that may be this one, starting with the one that has its key. A link may
 * still have the numbered key of a copy that has since replaced the original.
 */
export function relativesOf({ kind, key }: NewDocument): readonly SavedDocument[] {
  return documentsOf(kind)
    .filter(
      (other) =>
        other.key === key || isNumberedCopy(other.key, key) || isNumberedCopy(key, other.key),
    )
    .sort((x, y) => Number(y.key === key) - Number(x.key === key));
}

/** A version from a backup or the trash was a document of its own, so it gets its key back if that is free. */
function relativesOfSaved(version: SavedDocument): readonly SavedDocument[] {
  if (!findDocument(version.kind, version.key)) return [];
  return relativesOf(version).filter(
    ({ key }) => key === version.key || isNumberedCopy(key, version.key),
  );
}

/** Returns the listed document that was fetched from the same URL. */
export function findHosted(document: NewDocument): SavedDocument | undefined {
  const { url } = document;
  return url === undefined ? undefined : relativesOf(document).find((other) => other.url === url);
}

/** Returns the revision of a course that is exactly as its author shared it. Such a course is one file. */
export function importedRevision({ kind, files }: NewDocument): Revision | undefined {
  return kind === 'course' && files.length === 1 ? readRevision(files[0]!.content) : undefined;
}

/** Returns the listed document that has made a version from a backup obsolete. */
function findSuccessor(version: SavedDocument): SavedDocument | undefined {
  const own = importedRevision(version);
  const isLater = (other: Revision | undefined): boolean =>
    !!own && other?.origin === own.origin && other.revision > own.revision;
  return findHosted(version) ?? relativesOf(version).find((one) => isLater(importedRevision(one)));
}

/** File names do not count, because a lesson in a link has none. A lecture may come with or without its recording. */
function contains(whole: NewDocument, part: NewDocument): boolean {
  if (whole.kind !== 'lecture' && whole.files.length !== part.files.length) return false;
  return part.files.every(({ content }) => whole.files.some((file) => file.content === content));
}

/** Returns a key with the lowest number that no document of its kind has. */
export function freeKey({ kind, key }: Pick<NewDocument, 'kind' | 'key'>): string {
  return unusedId(key, [key, ...documentsOf(kind).map((other) => other.key)]);
}

/** Returns the listed document that has everything in a version. A lecture that only lacks its recording gets it. */
function findOrComplete(
  version: SavedDocument,
  relatives: readonly SavedDocument[],
): SavedDocument | undefined {
  // Changing a key parses the text, which is slow for a long lecture.
  const identical = relatives.find((known) => contains(known, version));
  if (identical) return identical;
  for (const known of relatives) {
    const [own, other] = [withKey(known, known.key), withKey(version, known.key)];
    if (contains(own, other)) return known;
    if (contains(other, own)) return setCurrent({ ...other, copyOf: known.copyOf });
  }
  return undefined;
}

function add(version: SavedDocument): SavedDocument {
  if (!findDocument(version.kind, version.key)) return setCurrent(version);
  return setCurrent({ ...withKey(version, freeKey(version)), copyOf: version.key });
}

/** Returns the listed document whose key a copy came with, until the user has chosen between them. */
export function originalOf({ kind, copyOf }: SavedDocument): SavedDocument | undefined {
  return copyOf === undefined ? undefined : findDocument(kind, copyOf);
}

function admit(version: SavedDocument, relatives = relativesOf(version)): SavedDocument {
  const listed = findOrComplete(version, relatives) ?? add(version);
  if (originalOf(listed)) askAboutCopy(slotOf(listed));
  return listed;
}

/** Lists a later version from the same source in place of `known`, which goes to the trash. */
export function updateDocument(known: SavedDocument, document: NewDocument): SavedDocument {
  const next = known.key === document.key ? document : withKey(document, known.key);
  if (known.url === document.url && contains(known, next)) return known;
  return setCurrent({ ...newVersion(next), copyOf: known.copyOf });
}

/**
 * Adds a document from a file, a link or an earlier release, and returns it as it is listed. What a URL
 * serves now is a new version of what it served before, so that version goes to the trash.
 */
export function importDocument(document: NewDocument): SavedDocument {
  if (document.url === undefined) return admit(newVersion(document));
  return updateDocument(findHosted(document) ?? admit(newVersion(document)), document);
}

/** Takes a version out of the trash, and lists it. */
export function restoreDocument(version: SavedDocument): void {
  takeFromTrash(version);
  // A teacher who goes back to an earlier course shares it as the newest revision.
  const restored =
    version.kind === 'course' ? newVersion(version) : { ...version, removed: undefined };
  // It may seem to be listed only because this tab has not yet seen another tab replace it.
  setCurrent(admit(restored, relativesOfSaved(version)));
}

/** What a backup has changed. */
interface Merged {
  readonly added: number;
  /** The backup's documents that have another key in this browser. */
  readonly moved: readonly (readonly [document: SavedDocument, key: string])[];
}

/** Adds the versions of a backup that this browser lacks. That of a course which has been updated goes to the trash. */
export async function mergeDocuments(versions: readonly SavedDocument[]): Promise<Merged> {
  const trashed = await listTrash();
  const isTaken = ({ kind, key }: SavedDocument): boolean => findDocument(kind, key) !== undefined;
  // A copy must not get the key of another document in the backup.
  const current = versions
    .filter(({ removed }) => !removed)
    .sort((x, y) => Number(isTaken(x)) - Number(isTaken(y)));
  const successors = new Map(current.map((version) => [version, findSuccessor(version)]));
  const forTrash = versions.filter(({ removed }) => removed);
  let added = 0;
  const moved = current.flatMap((version) => {
    const before = documentsOf(version.kind);
    const live = successors.get(version);
    if (live) forTrash.push(asRemoved(withKey(version, live.key), 'replaced'));
    const listed = live ?? admit(version, relativesOfSaved(version));
    if (!live && !before.includes(listed)) added++;
    return listed.key === version.key ? [] : [[version, listed.key] as const];
  });
  for (const version of forTrash) {
    const known = [...documentsOf(version.kind), ...trashed];
    if (known.some((one) => slotOf(one) === slotOf(version) && hasAllOf(one, version))) continue;
    putInTrash({ ...version, id: newId() });
    added++;
  }
  return { added, moved };
}
