import { isInFolder } from '../../../course/lessons/lessonFolder.ts';
import type { UndoReset } from '../../../course/lessons/wayOn.ts';
import { holdAttempt } from '../../../course/lessons/wayOn.ts';
import { chooseNamespace, useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import {
  activateFile,
  activateFileNamed,
  activeFile,
  openFile,
  setFiles,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { scripted } from '../../base/stores/workStore.ts';
import { savedHues } from '../../base/stores/workloads.ts';
import { clearCommandNote } from '../../panels/editor/apply/commandNote.ts';
import { keepCopy } from '../../panels/editor/files/deletedFiles.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { PORT } from './lessonCluster.ts';
import { continueAttempt, currentAttempt, prepareAgain } from './player.ts';
import {
  offerUndoReset,
  rememberHome,
  setLessonFiles,
  showStartFailure,
  usePlayer,
} from './playerStore.ts';
import { saveOpenProject } from './project/keepProject.ts';
import { savedFiles, savedStages } from './project/savedProject.ts';
import { clearForProfile } from './spareProfile.ts';
import { setHuesAside } from './switchHues.ts';

/** Returns a function that brings back the editor's files as they are now. What was typed meanwhile goes to the trash. */
function holdFiles(): () => void {
  const { files, active } = useEditor.getState();
  const { opened } = usePlayer.getState();
  return () => {
    const given = usePlayer.getState().opened.filter(({ isUsers }) => !isUsers);
    const known = new Set([...files, ...given].map(({ text }) => text));
    const typed = useEditor.getState().files.filter(({ text }) => !known.has(text));
    keepCopy(
      typed.map(({ name, text, content = text }) => [name, content]),
      'replaced',
    );
    clearCommandNote();
    setFiles(files);
    activateFile(active);
    setLessonFiles(opened);
  };
}

/** Returns a function that brings back the held cluster, and the page as it is now. */
function holdPage(entry: Entry, undo: UndoReset): () => Promise<void> {
  const restoreFiles = holdFiles();
  const namespace = useContextOf.getState().namespaces[LESSON_PROFILE] ?? 'default';
  const { playing } = usePlayback.getState();
  const { startFailure } = usePlayer.getState();
  const { shown } = savedHues();
  return async () => {
    await continueAttempt(entry, async () => {
      clearForProfile(LESSON_PROFILE, rememberHome, () => setHuesAside(shown));
      const records = await undo();
      restoreFiles();
      chooseNamespace(namespace, LESSON_PROFILE);
      if (playing) director.play();
      showStartFailure(startFailure);
      return records;
    });
    if (savedFiles(entry)) saveOpenProject();
  };
}

/** Rebuilds the cluster as the current task expects it, and offers the way back. Resolves to whether it did. */
export function resetTask(): Promise<boolean> {
  return reset('own');
}

/** Does the same, but a writing lesson gets the files for which its solution is written. */
export function resetToReference(): Promise<boolean> {
  return reset('reference');
}

async function reset(files: 'own' | 'reference'): Promise<boolean> {
  const { entry, status, undoReset } = usePlayer.getState();
  const attempt = currentAttempt();
  if (!entry || !status || !attempt) return false;
  // A second reset in a row must not replace the learner's work by a clean cluster.
  const undo = undoReset ?? holdPage(entry, await holdAttempt(attempt, PORT));
  if (attempt !== currentAttempt()) return false;
  // Only changed files stay open, and all of a file that the learner has created is a change.
  const losesOwn = files === 'reference' && status.hasOwnFiles;
  setLessonFiles(
    usePlayer
      .getState()
      .opened.map((file) => (file.isUsers || losesOwn ? { ...file, text: '' } : file)),
  );
  const { name, text } = activeFile(useEditor.getState());
  const stages =
    files === 'own'
      ? (attempt.recordOf(status.index)?.stages ?? (await savedStages(entry, status.index)))
      : undefined;
  if (!(await prepareAgain(entry, status.index, stages))) {
    // The learner's cluster is gone even if the new one could not be set up.
    const now = usePlayer.getState();
    if (now.entry === entry && now.error !== '') offerUndoReset(undo);
    return false;
  }
  // A task without a file of its own goes on with that of an earlier one.
  if (!entry.lesson.tasks[status.index]!.open && text !== '') {
    if (entry.lesson.project ?? isInFolder(name)) activateFileNamed(name);
    else scripted(() => openFile(name.replace(/\.yaml$/, ''), text));
  }
  if (savedFiles(entry)) saveOpenProject();
  offerUndoReset(undo);
  return true;
}
