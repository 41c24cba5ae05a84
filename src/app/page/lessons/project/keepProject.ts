import type { Attempt } from '../../../../lessons/Attempt.ts';
import { isSameFolder, projectFiles } from '../../../../lessons/project.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { EDITOR_FILES } from '../../../panels/terminal/editorFiles.ts';
import { taskKeys } from '../../curriculum/catalogue.ts';
import { isOfCurrentLearner, useProgress } from '../../curriculum/progress.ts';
import { usePlayer } from '../playerStore.ts';
import { savedFiles, saveProject } from './savedProject.ts';

const PAUSE_MS = 500;

let keeping: { readonly save: () => void; readonly stop: () => void } | undefined;

/** Saves the last edit. Call this before the lesson's files leave the editor. */
export function stopKeepingProject(): void {
  keeping?.stop();
  keeping = undefined;
}

/** Saves the folder even without an edit, because a task was finished or reset. */
export function saveOpenProject(): void {
  keeping?.save();
}

/** Saves the folder of a writing lesson after each edit. Only looking at it, in any tab, changes nothing. */
export function keepProject({ lesson: { project, tasks }, records }: Attempt): void {
  stopKeepingProject();
  if (!project) return;
  const timer = new Timer(pageClock);
  const learner = useProgress.getState().id;
  let last = projectFiles(EDITOR_FILES, project);
  const save = (): void => {
    const { entry } = usePlayer.getState();
    if (!entry || !isOfCurrentLearner({ learner })) return;
    // A second attempt replaces a finished result only when it is finished too.
    const wasFinished = useProgress.getState().done.includes(taskKeys(entry).at(-1)!);
    const isFinished = records.some(({ index, done }) => done && index === tasks.length - 1);
    if (wasFinished && !isFinished && savedFiles(entry)) return;
    const files = projectFiles(EDITOR_FILES, project);
    saveProject(entry, files, last);
    last = files;
  };
  const saveEdit = (): void => {
    timer.clear();
    if (!isSameFolder(last, projectFiles(EDITOR_FILES, project))) save();
  };
  const unsubscribe = useEditor.subscribe(({ files }, was) => {
    if (files !== was.files) timer.set(saveEdit, PAUSE_MS);
  });
  document.addEventListener('visibilitychange', saveEdit);
  const stop = (): void => {
    unsubscribe();
    document.removeEventListener('visibilitychange', saveEdit);
    saveEdit();
  };
  keeping = { save, stop };
}
