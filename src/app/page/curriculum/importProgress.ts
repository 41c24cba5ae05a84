import type { Progress } from '../../../lessons/Progress.ts';
import { comparableName, idsOf, shareAnId } from '../../../lessons/Progress.ts';
import { showNotice } from '../../base/documents/copyStore.ts';
import { takeFromTrash } from '../../base/documents/documents.ts';
import {
  addProgress,
  keepProgressInTrash,
  progressDocument,
  replaceProgress,
  trashProgress,
  useProgress,
} from './progress.ts';
import { adoptProjects } from './projectOwners.ts';

/** Returns whether nothing connects a progress with the learner's own, as when only one has a name. */
export function mayBeOtherLearner(own: Progress, other: Progress): boolean {
  const hasSameName = comparableName(own.name) === comparableName(other.name);
  return !hasSameName && !shareAnId(own, other) && progressDocument(own) !== undefined;
}

/** Gives the browser to another learner, or without one clears the progress. Offers to undo that. */
export function switchLearner(next?: Progress): void {
  const before = useProgress.getState();
  const trashed = trashProgress(next);
  const undo = (): void => {
    trashProgress(before);
    if (trashed) takeFromTrash(trashed);
  };
  const switched = next?.name ? 'switched' : 'switchedToUnnamed';
  showNotice({ is: next ? switched : 'cleared', name: next?.name ?? '', undo });
}

/** Adds a file's progress to the learner's own, and offers to undo that. */
export function addImportedProgress(added: Progress): void {
  const before = useProgress.getState();
  addProgress(added);
  const giveBack = adoptProjects(idsOf(added));
  const merged = useProgress.getState();
  const undo = (): void => {
    // The learner may have solved something since.
    if (useProgress.getState() !== merged) keepProgressInTrash(useProgress.getState(), 'replaced');
    replaceProgress(before);
    giveBack();
  };
  showNotice({ is: 'progressAdded', name: added.name, undo });
}
