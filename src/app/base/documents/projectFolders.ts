import { newId } from '../kit/newId.ts';
import { showNotice } from './copyStore.ts';
import {
  clearCurrent,
  documentsOf,
  findDocument,
  putInTrash,
  setCurrent,
  takeFromTrash,
  timeOfChange,
} from './documents.ts';
import type { SavedDocument } from './SavedDocument.ts';
import { asRemoved, hasAllOf } from './SavedDocument.ts';

// The key of a project's document is `LEARNER/COURSE/LESSON/FOLDER`. Lessons read no other key, so
// two versions of a folder cannot be listed side by side, as those of other documents are.

/** Returns the ID of the progress in which a folder was written. */
export function ownerOf({ key }: SavedDocument): string {
  return key.split('/')[0]!;
}

const withoutOwner = (key: string): string => key.slice(key.indexOf('/'));

function isKeyOf(key: string, { files }: SavedDocument): boolean {
  return files.some(({ name }) => key.endsWith(`/${name.split('/')[0]}`));
}

/** Release 1.4.0 listed a second version under a shortened key with a number. Returns it under that of its lesson. */
export function withLessonKey(folder: SavedDocument, others = documentsOf('project')) {
  if (isKeyOf(folder.key, folder)) return folder;
  const stem = folder.key.replace(/(-\d+)+$/, '');
  const fitting = others.filter(({ key }) => key.startsWith(stem) && isKeyOf(key, folder));
  const namesakes = fitting.filter(({ name }) => name === folder.name);
  const [original] =
    [fitting, namesakes]
      .map((list) => [...new Set(list.map(({ key }) => key))])
      .find((keys) => keys.length === 1) ?? [];
  // The folder may have moved to another learner or course since it got `copyOf`.
  const { copyOf = '' } = folder;
  const key = [ownerOf(folder) + withoutOwner(copyOf), original].find(
    (one) => one?.startsWith(stem) && isKeyOf(one, folder),
  );
  return key === undefined ? folder : { ...folder, key, copyOf: undefined };
}

function hasSameFiles(one: SavedDocument, other: SavedDocument): boolean {
  return hasAllOf(one, other) && hasAllOf(other, one);
}

/** A folder that a newer one of the same learner and lesson has sent to the trash. */
interface Outdated {
  readonly trashed: SavedDocument;
  readonly newer: SavedDocument;
}

/** What `keepNewestFolders` has changed. */
interface Sorted {
  /** How many of the added folders were new to this browser. */
  readonly added: number;
  readonly outdated: readonly Outdated[];
  /** Lists the folders that it has removed again. */
  readonly undo: () => void;
}

interface Arrival {
  readonly added?: readonly SavedDocument[];
  /** IDs that all belong to one learner. */
  readonly ids?: readonly string[];
  /** What the trash has already. */
  readonly trash?: readonly SavedDocument[];
}

/** Adds folders. Of those from the same learner and lesson, the newest is listed, and the others go to the trash. */
export function keepNewestFolders({ added = [], ids = [], trash = [] }: Arrival = {}): Sorted {
  const listed = documentsOf('project');
  const all = [...listed, ...added];
  const lessons = new Map<string, SavedDocument>();
  const outdated: Outdated[] = [];
  const undos: (() => void)[] = [];
  let count = 0;
  for (const given of all.toSorted((x, y) => y.at - x.at)) {
    const folder = withLessonKey(given, all);
    const lesson = ids.includes(ownerOf(folder)) ? withoutOwner(folder.key) : folder.key;
    const [newer, isListed] = [lessons.get(lesson), listed.includes(given)];
    const isIn = (list: readonly SavedDocument[]): boolean =>
      list.some((one) => one.key === folder.key && hasSameFiles(one, folder));
    if (!isListed && !isIn(listed) && !(newer && (isIn(trash) || hasSameFiles(newer, folder))))
      count++;
    if (!newer) lessons.set(lesson, folder);
    if (isListed && (newer || folder !== given)) clearCurrent(given);
    if (!newer) continue;
    const isKept = hasSameFiles(newer, folder) || (!isListed && isIn(trash));
    const trashed = isKept ? undefined : asRemoved({ ...folder, id: newId() }, 'replaced');
    if (trashed) outdated.push({ trashed: putInTrash(trashed), newer });
    if (isListed) undos.push(() => listAgain(trashed ?? folder));
  }
  for (const folder of lessons.values()) if (!listed.includes(folder)) setCurrent(folder);
  return { added: count, outdated, undo: () => undos.forEach((undo) => undo()) };
}

function listAgain(folder: SavedDocument): void {
  if (folder.removed) takeFromTrash(folder);
  setCurrent({ ...folder, removed: undefined });
}

/** Lists a folder from the trash in place of the one with a key, which goes there. Returns that entry. */
export function exchangeFolder(wanted: SavedDocument, key: string): SavedDocument | undefined {
  const current = findDocument('project', key);
  // The learner has chosen this version, so it must also be the newest on their other computers.
  const at = current ? timeOfChange() : wanted.at;
  if (current) clearCurrent(current);
  listAgain({ ...wanted, at });
  return current && !hasSameFiles(current, wanted)
    ? putInTrash(asRemoved(current, 'replaced'))
    : undefined;
}

/** Says that newer folders have replaced older ones, if any have, and offers to use those instead. */
export function reportOutdated(...changes: readonly Sorted[]): void {
  const outdated = changes.flatMap((change) => change.outdated);
  if (outdated.length === 0) return;
  const undo = (): void => {
    // Of several older versions, the latest is listed last.
    for (const { trashed, newer } of outdated.toReversed()) exchangeFolder(trashed, newer.key);
  };
  const names = new Set(outdated.map(({ newer }) => newer.name));
  showNotice({ is: names.size > 1 ? 'newerFolders' : 'newerFolder', name: [...names][0]!, undo });
}

/** Gives a course under its new key the folders that are newer than its own. They stay under the old one too, for Undo. */
export function copyProjects(from: string, course: string): Sorted {
  const added = documentsOf('project')
    .map((folder) => ({ ...folder, key: folder.key.replace(`/${from}/`, `/${course}/`) }))
    .filter(({ key, at }) => at > (findDocument('project', key)?.at ?? -1));
  return keepNewestFolders({ added });
}
