import type { Attempt } from '../../../../lessons/Attempt.ts';
import { isSameFolder, projectFiles, withSupplied } from '../../../../lessons/project.ts';
import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { EDITOR_FILES } from '../../../panels/terminal/editorFiles.ts';
import { isFormerLearner, useProgress } from '../../curriculum/progress.ts';
import { usePlayer } from '../playerStore.ts';
import { saveProject } from './savedProject.ts';

const PAUSE_MS = 500;

let stop: (() => void) | undefined;

/** Saves the last edit. Call this before the lesson's files leave the editor. */
export function stopKeepingProject(): void {
  stop?.();
  stop = undefined;
}

/** Saves the folder of a writing lesson whenever it has changed. */
export function keepProject({ lesson: { project, tasks }, records }: Attempt): void {
  stopKeepingProject();
  const first = records[0]?.stages?.[0];
  if (!project || !first) return;
  const timer = new Timer(pageClock);
  const learner = useProgress.getState().id;
  let version: string | undefined;
  const save = (): void => {
    timer.clear();
    const { entry } = usePlayer.getState();
    const files = projectFiles(EDITOR_FILES, project);
    // Only looking at a lesson must not change what later lessons begin with.
    const isUntouched = !version && isSameFolder(files, withSupplied(first, tasks[0]!));
    const isTheirs = !learner || !isFormerLearner(learner);
    if (entry && isTheirs && !isUntouched) version = saveProject(entry, files, version);
  };
  const unsubscribe = useEditor.subscribe(({ files }, was) => {
    if (files !== was.files) timer.set(save, PAUSE_MS);
  });
  document.addEventListener('visibilitychange', save);
  const end = (): void => {
    unsubscribe();
    document.removeEventListener('visibilitychange', save);
    save();
  };
  stop = end;
  void loadDocuments().then(() => stop === end && save());
}
