import { MAX_FILES } from '../../../engine/shell/fileNames.ts';
import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import { documentsOf } from '../../base/documents/documents.ts';
import { contentOf, NOTES_KEY, RECORDING_FILE } from '../../base/documents/kinds.ts';
import type { DocumentKinds, Restored, SavedDocument } from '../../base/documents/SavedDocument.ts';
import { fetchClicked, fetchLate } from '../../base/kit/fetchLate.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { chooseSection, useView } from '../../base/stores/viewStore.ts';
import { noteOwnFiles } from '../../base/stores/workStore.ts';
import { moveProgress } from '../curriculum/courseProgress.ts';
import { rememberCourse, useCourseStore } from '../curriculum/courseStore.ts';
import { progressDocument, trashProgress } from '../curriculum/progress.ts';
import { otherOwners, putFolderBack } from '../curriculum/projectOwners.ts';
import { addBackup, putProgressBack } from '../curriculum/restoreProgress.ts';
import { setStripOpen, useStripOpen } from '../recorder/stripOpen.ts';

const loadCoursePage = () => fetchLate(() => import('../curriculum/coursePage.ts'));

async function openLecture(document: SavedDocument): Promise<void> {
  const source = contentOf(document);
  if (source === undefined) return setStripOpen(true);
  const { openLectureFiles } = await fetchLate(() => import('../lectures/openLectureFiles.ts'));
  openLectureFiles({ [document.name]: source }, true);
}

async function openExperiment(document: SavedDocument): Promise<void> {
  const code = await fetchLate(() => import('../authoring/experiment/openExperimentFiles.ts'));
  await code.openExperimentFiles([[document.name, contentOf(document) ?? '']], true);
}

async function openCourse({ key }: SavedDocument): Promise<void> {
  (await loadCoursePage()).showIndex(OWN + key);
}

async function openDraft(document: SavedDocument): Promise<void> {
  (await fetchLate(() => import('../curriculum/draft/draft.ts'))).editLesson(contentOf(document));
}

async function openNotes(document: SavedDocument): Promise<void> {
  (await fetchLate(() => import('../../base/documents/chooseCopy.ts'))).swapNotes(document);
}

async function putFilesBack({ files }: SavedDocument): Promise<Restored> {
  const { hasRoomFor, putFiles } = await fetchLate(
    () => import('../../panels/editor/opening/putFiles.ts'),
  );
  // An entry that exceeds the limit by itself must still be restorable, into an empty editor.
  if (!hasRoomFor(files.slice(0, MAX_FILES).map(({ name }) => name))) return { is: 'noRoom' };
  const opened = putFiles(new Map(files.map(({ name, content }) => [name, content])));
  // They leave the trash, so this visit must be kept even if it already had the same files.
  noteOwnFiles();
  return { is: 'changed', replaced: opened?.replaced };
}

async function openProject({ files }: SavedDocument): Promise<void> {
  const code = await fetchLate(() => import('../../panels/editor/opening/openDropped.ts'));
  code.openContents(new Map(files.map(({ name, content }) => [name, content])));
}

function moveCourse(from: string, to: string): () => void {
  const follow = (before: string, after: string): void => {
    // The course page must not wait for a download, or it would show the built-in course meanwhile.
    if (useCourseStore.getState().chosen === OWN + before) rememberCourse(OWN + after);
    if (['', OWN + before].includes(useView.getState().section)) chooseSection(OWN + after);
    void fetchClicked(() => import('../lessons/followCourse.ts')).then((code) =>
      code?.followCourse(before, after),
    );
  };
  const moveBack = moveProgress(from, to);
  follow(from, to);
  return () => {
    moveBack();
    follow(to, from);
  };
}

function followLecture(from: string, to: string): void {
  if (!isOpen('lecture')) return;
  void fetchClicked(() => import('../lectures/followLecture.ts')).then((code) =>
    code?.followLecture(from, to),
  );
}

function moveLecture(from: string, to: string): () => void {
  followLecture(from, to);
  // A lecture from a link has no recording, so it would leave the strip empty.
  const closesStrip =
    useStripOpen.getState() &&
    !documentsOf('lecture').some((lecture) => contentOf(lecture, RECORDING_FILE));
  if (closesStrip) setStripOpen(false);
  return () => {
    followLecture(to, from);
    if (closesStrip) setStripOpen(true);
  };
}

/** How each kind of document is opened, moved and restored. */
export const DOCUMENT_ACTIONS: DocumentKinds = {
  project: { open: openProject, owners: otherOwners, putBack: putFolderBack },
  lecture: { open: openLecture, move: moveLecture },
  course: { open: openCourse, move: moveCourse },
  experiment: { open: openExperiment },
  draft: { open: openDraft },
  notes: { open: openNotes, isOpen: ({ key }) => key === NOTES_KEY },
  file: { putBack: putFilesBack },
  progress: {
    open: async () => (await loadCoursePage()).showIndex('progress'),
    current: progressDocument,
    remove: trashProgress,
    putBack: putProgressBack,
    addBackup,
  },
};
