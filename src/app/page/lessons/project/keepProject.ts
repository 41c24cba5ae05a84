import { create } from 'zustand';
import type { Attempt } from '../../../../course/lessons/Attempt.ts';
import type { ProjectFiles } from '../../../../course/lessons/project.ts';
import { isSameFolder, projectFiles } from '../../../../course/lessons/project.ts';
import { useDocuments } from '../../../base/documents/documents.ts';
import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { EDITOR_FILES } from '../../../panels/terminal/editorFiles.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { taskKeys } from '../../curriculum/catalogue.ts';
import { isOfCurrentLearner, useProgress } from '../../curriculum/progress.ts';
import { usePlayer } from '../playerStore.ts';
import { hasUnsavedEdit, noteEdit, savedFiles, saveProject } from './savedProject.ts';

const PAUSE_MS = 500;

/** The saved folder was `replaced` while the lesson was open, or was already `different` when it was continued. */
export type UnusedReason = 'replaced' | 'different' | 'finished' | 'otherLearner';

/** Why the next lesson will not begin with the files in this tab, if it will not. */
export const useUnusedFiles = create<UnusedReason | undefined>(() => undefined);

/** Saves the folder of one attempt, and notices when the saved one is another. */
class ProjectKeeper {
  readonly #attempt: Attempt;
  readonly #timer = new Timer(pageClock);
  readonly #stops: readonly (() => void)[];
  #learner = useProgress.getState().id;
  /** The editor's folder at the last save, or else at the beginning. */
  #last: ProjectFiles;
  /** The saved folder at that time. It is not known until the documents are loaded. */
  #known: ProjectFiles | undefined;
  /** The learner has chosen these files over those with which they finished the lesson. */
  #isPreferred = false;

  constructor(attempt: Attempt) {
    this.#attempt = attempt;
    this.#last = this.#files();
    const saveEdit = (): void => this.#saveEdit();
    const report = (): void => this.#report();
    document.addEventListener('visibilitychange', saveEdit);
    this.#stops = [
      () => document.removeEventListener('visibilitychange', saveEdit),
      useEditor.subscribe(({ files }, was) => {
        if (files !== was.files) this.#timer.set(saveEdit, PAUSE_MS);
      }),
      useProgress.subscribe(({ id }) => {
        // A first visit has no ID until something is recorded.
        this.#learner ??= id;
        report();
      }),
      useDocuments.subscribe(report),
      usePlayer.subscribe(report),
    ];
    void loadDocuments().then(() => {
      const { entry } = usePlayer.getState();
      this.#known ??= (entry && savedFiles(entry)) ?? {};
      if (keeper === this && entry && hasUnsavedEdit(entry, this.#files())) this.save({});
      report();
    });
  }

  /** Saves the folder, unless it belongs to an earlier learner or must not replace a finished one. */
  save(edited = this.#last): void {
    const { entry } = usePlayer.getState();
    if (entry && isOfCurrentLearner({ learner: this.#learner }) && !this.#isHeldBack(entry)) {
      const files = this.#files();
      saveProject(entry, files, edited);
      this.#last = files;
      this.#known = savedFiles(entry) ?? {};
    }
    this.#report();
  }

  /** Saves the folder for the current learner in any case. The saved one goes to the trash. */
  prefer(): void {
    this.#learner = useProgress.getState().id;
    this.#isPreferred = true;
    this.save({});
  }

  stop(): void {
    for (const stop of this.#stops) stop();
    this.#saveEdit();
  }

  #files(): ProjectFiles {
    return projectFiles(EDITOR_FILES, this.#attempt.lesson.project!);
  }

  #saveEdit(): void {
    this.#timer.clear();
    if (isSameFolder(this.#last, this.#files())) return this.#report();
    this.save();
    const { entry } = usePlayer.getState();
    if (entry) noteEdit(entry, this.#files());
  }

  /** A second attempt replaces a finished result only when it is finished too. */
  #isHeldBack(entry: Entry): boolean {
    const { records, lesson } = this.#attempt;
    const wasFinished = useProgress.getState().done.includes(taskKeys(entry).at(-1)!);
    const isFinished = records.some(({ index, done }) => done && index === lesson.tasks.length - 1);
    return wasFinished && !isFinished && !this.#isPreferred && savedFiles(entry) !== undefined;
  }

  #report(): void {
    if (keeper === this) useUnusedFiles.setState(this.#reason(), true);
  }

  #reason(): UnusedReason | undefined {
    const { entry, status } = usePlayer.getState();
    if (!entry || !this.#known) return undefined;
    if (!isOfCurrentLearner({ learner: this.#learner })) return 'otherLearner';
    const [files, saved] = [this.#files(), savedFiles(entry)];
    if (!saved || isSameFolder(saved, files)) return undefined;
    const [isEdited, isReplaced] = [
      !isSameFolder(this.#last, files),
      !isSameFolder(this.#known, saved),
    ];
    // A lesson that has only started over offers the saved files by itself.
    if (!isEdited && !isReplaced && !status?.hasChanged) return undefined;
    if (this.#isHeldBack(entry)) return 'finished';
    // An edit is about to be saved.
    if (isEdited) return undefined;
    return isReplaced ? 'replaced' : 'different';
  }
}

let keeper: ProjectKeeper | undefined;

/** Saves the last edit. Call this before the lesson's files leave the editor. */
export function stopKeepingProject(): void {
  keeper?.stop();
  keeper = undefined;
  useUnusedFiles.setState(undefined, true);
}

/** Saves the folder even without an edit, because a task was finished or reset. */
export function saveOpenProject(): void {
  keeper?.save();
}

/** Makes the files in this tab those with which the next lesson begins. */
export function preferOpenProject(): void {
  keeper?.prefer();
}

/** Saves the folder of a writing lesson after each edit. Only looking at it, in any tab, changes nothing. */
export function keepProject(attempt: Attempt): void {
  stopKeepingProject();
  if (attempt.lesson.project) keeper = new ProjectKeeper(attempt);
}
