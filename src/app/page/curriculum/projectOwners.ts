import { idsOf } from '../../../course/lessons/Progress.ts';
import { readProgress } from '../../../course/lessons/readProgress.ts';
import { showNotice } from '../../base/documents/copyStore.ts';
import { documentsOf } from '../../base/documents/documents.ts';
import { contentOf } from '../../base/documents/kinds.ts';
import { exchangeFolder, ownerOf, withLessonKey } from '../../base/documents/projectFolders.ts';
import type { Restored, SavedDocument } from '../../base/documents/SavedDocument.ts';
import { isOfCurrentLearner } from './progress.ts';

const isOwn = (folder: SavedDocument): boolean => isOfCurrentLearner({ learner: ownerOf(folder) });

/** Returns a function that names the learner of a folder: '' if no name is known, and undefined for the current one. */
export function otherOwners(documents: readonly SavedDocument[]) {
  const names = new Map<string, string>();
  const hasOthers = documents.some((one) => one.kind === 'project' && !isOwn(one));
  for (const document of hasOthers ? documents.toReversed() : []) {
    const read = document.kind === 'progress' && readProgress(contentOf(document) ?? '');
    if (read && 'value' in read && read.value.name !== '')
      for (const id of idsOf(read.value)) names.set(id, read.value.name);
  }
  return (folder: SavedDocument): string | undefined =>
    isOwn(folder) ? undefined : (names.get(ownerOf(folder)) ?? '');
}

/** Restores a folder from the trash in place of the one that its lesson has, and offers to undo that. */
export function putFolderBack(trashed: SavedDocument): Restored {
  const folder = withLessonKey(trashed);
  const lessonOf = (one: SavedDocument): string =>
    isOwn(one) ? one.key.slice(ownerOf(one).length) : one.key;
  const current = documentsOf('project').findLast((one) => lessonOf(one) === lessonOf(folder));
  const replaced = exchangeFolder(folder, current?.key ?? folder.key);
  const undo = (): void => void exchangeFolder(replaced!, folder.key);
  if (replaced) showNotice({ is: 'replaced', name: replaced.name, undo });
  return { is: 'changed' };
}
