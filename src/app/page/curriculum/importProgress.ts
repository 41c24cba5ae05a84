import type { Progress } from '../../../course/lessons/Progress.ts';
import {
  comparableName,
  haveDifferentNames,
  idsOf,
  shareAnId,
} from '../../../course/lessons/Progress.ts';
import { showNotice } from '../../base/documents/copyStore.ts';
import { takeFromTrash } from '../../base/documents/documents.ts';
import { keepNewestFolders } from '../../base/documents/projectFolders.ts';
import type { SavedDocument } from '../../base/documents/SavedDocument.ts';
import { storeUnsaved } from '../../base/kit/unsaved.ts';
import { setWorkListOpen } from '../../base/stores/visitStore.ts';
import {
  addProgress,
  keepProgressInTrash,
  progressDocument,
  replaceProgress,
  trashProgress,
  useProgress,
} from './progress.ts';

/** Returns whether merging needs the user's consent. An equal name proves nothing, because a class can have namesakes. */
export function mayBeOtherLearner(own: Progress, other: Progress): boolean {
  if (haveDifferentNames(own, other)) return true;
  const name = comparableName(own.name) === comparableName(other.name) ? '' : own.name;
  return !shareAnId(own, other) && progressDocument({ ...own, name }) !== undefined;
}

/** Where a progress has come from: a progress file, or its entry in the trash. */
type Source = 'file' | SavedDocument;

/** Returns the part of a notice that says that a progress file has no files, and offers a backup. */
function aboutFiles(source: Source | undefined) {
  const choices = { backup: () => setWorkListOpen(true) };
  return source === 'file' && ({ remark: 'noFiles', choices } as const);
}

/** The trash has the only stored copy until the browser has taken the progress. */
async function leaveTrash(source: Source | undefined): Promise<void> {
  if (typeof source === 'object' && (await storeUnsaved())) takeFromTrash(source);
}

/** Gives the browser to another learner, or without one clears the progress. Offers to undo that. */
export function switchLearner(next?: Progress, source?: Source): void {
  const before = useProgress.getState();
  const trashed = trashProgress(next);
  void leaveTrash(source);
  const undo = (): void => {
    trashProgress(before);
    if (trashed) takeFromTrash(trashed);
  };
  const mayMerge = typeof source === 'object' && trashed;
  const switched = next?.name ? 'switched' : 'switchedToUnnamed';
  showNotice({
    is: next ? switched : 'cleared',
    name: next?.name ?? '',
    undo,
    ...(mayMerge && { choices: { merge: () => addImportedProgress(before, trashed) } }),
    ...aboutFiles(source),
  });
}

/** Adds a progress and its folders to the learner's own, and offers to undo that. */
export function addImportedProgress(added: Progress, source?: Source): void {
  const before = useProgress.getState();
  addProgress(added);
  void leaveTrash(source);
  const merged = useProgress.getState();
  const folders = keepNewestFolders({ ids: idsOf(merged) });
  const undo = (): void => {
    // The learner may have solved something since.
    if (useProgress.getState() !== merged) keepProgressInTrash(useProgress.getState(), 'replaced');
    replaceProgress(before);
    folders.undo();
    if (typeof source === 'object') keepProgressInTrash(added, 'replaced');
  };
  showNotice({
    is: 'progressAdded',
    name: added.name,
    undo,
    ...aboutFiles(source),
    ...(folders.outdated.length > 0 && { remark: 'newerFiles' }),
  });
}
