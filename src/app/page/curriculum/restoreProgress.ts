import { withCourseKeys } from '../../../course/lessons/course/courseWork.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import type { Progress } from '../../../course/lessons/Progress.ts';
import { idsOf } from '../../../course/lessons/Progress.ts';
import { readProgress } from '../../../course/lessons/readProgress.ts';
import { showNotice } from '../../base/documents/copyStore.ts';
import { listTrash } from '../../base/documents/documents.ts';
import { contentOf } from '../../base/documents/kinds.ts';
import {
  copyProjects,
  keepNewestFolders,
  reportOutdated,
} from '../../base/documents/projectFolders.ts';
import type { CourseKeys, Restored, SavedDocument } from '../../base/documents/SavedDocument.ts';
import { addImportedProgress, mayBeOtherLearner, switchLearner } from './importProgress.ts';
import { addProgress, keepProgressInTrash, progressDocument, useProgress } from './progress.ts';

function progressIn(document: SavedDocument | undefined, keys?: CourseKeys): Progress | undefined {
  const read = readProgress(contentOf(document) ?? '');
  if ('problems' in read) return undefined;
  const { courses: _, ...progress } = withCourseKeys(read.value, (key) => keys?.get(key));
  return progress;
}

/** Restores a progress from the trash. If it may be someone else's, it takes the place of the current one. */
export function putProgressBack(document: SavedDocument): Restored {
  const progress = progressIn(document);
  if (!progress) return { is: 'unchanged' };
  if (mayBeOtherLearner(useProgress.getState(), progress)) switchLearner(progress, document);
  else {
    addProgress(progress);
    reportOutdated(keepNewestFolders({ ids: idsOf(useProgress.getState()) }));
  }
  return { is: 'changed' };
}

/** Asks whose a progress is. It waits in the trash, so the question can go unanswered. Returns whether it is new there. */
function askAbout(progress: Progress, trash: readonly SavedDocument[]): boolean {
  const text = contentOf(progressDocument(progress));
  const known = trash.find((one) => one.kind === 'progress' && contentOf(one) === text);
  const entry = known ?? keepProgressInTrash(progress, 'replaced');
  if (!entry) return false;
  showNotice({
    is: progress.name ? 'otherLearner' : 'unknownLearner',
    name: progress.name,
    choices: {
      switch: () => switchLearner(progress, entry),
      merge: () => addImportedProgress(progress, entry),
    },
  });
  return !known;
}

/** Adds the progress and the folders of a backup. Resolves to how many of them are new. */
export async function addBackup(
  documents: readonly SavedDocument[],
  courses: CourseKeys,
): Promise<number> {
  const trash = await listTrash();
  const before = contentOf(progressDocument());
  const progress = progressIn(
    documents.find(({ kind }) => kind === 'progress'),
    courses,
  );
  const isAsked = progress && mayBeOtherLearner(useProgress.getState(), progress);
  if (progress && !isAsked) addProgress(progress);
  const added = documents.filter(({ kind }) => kind === 'project');
  const folders = keepNewestFolders({ added, ids: idsOf(useProgress.getState()), trash });
  reportOutdated(folders, ...[...courses].map(([from, to]) => copyProjects(OWN + from, OWN + to)));
  const isNew = isAsked
    ? askAbout(progress, trash)
    : progress !== undefined && contentOf(progressDocument()) !== before;
  return folders.added + Number(isNew);
}
