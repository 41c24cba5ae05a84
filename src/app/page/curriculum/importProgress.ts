import type { Progress } from '../../../lessons/Progress.ts';
import { showNotice } from '../../base/documents/copyStore.ts';
import { takeFromTrash } from '../../base/documents/documents.ts';
import {
  addProgress,
  keepProgressInTrash,
  replaceProgress,
  trashProgress,
  useProgress,
} from './progress.ts';

/** Gives the browser to another learner, or without one clears the progress. Offers to undo that. */
export function switchLearner(next?: Progress): void {
  const before = useProgress.getState();
  const trashed = trashProgress(next);
  const undo = (): void => {
    trashProgress(before);
    if (trashed) takeFromTrash(trashed);
  };
  showNotice({ is: next ? 'switched' : 'cleared', name: next?.name ?? '', undo });
}

/** Adds a file's progress to the learner's own, and offers to undo that. */
export function addImportedProgress(added: Progress): void {
  const before = useProgress.getState();
  addProgress(added);
  const merged = useProgress.getState();
  const undo = (): void => {
    // The learner may have solved something since.
    if (useProgress.getState() !== merged) keepProgressInTrash(useProgress.getState(), 'replaced');
    replaceProgress(before);
  };
  showNotice({ is: 'progressAdded', name: added.name, undo });
}
