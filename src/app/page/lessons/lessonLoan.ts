import { plainTitle } from '../../base/kit/plainTitle.ts';
import { replaceUrl } from '../../base/link/writeUrl.ts';
import { resetUnfolded, setOpenedRollout } from '../../base/stores/applicationStore.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import {
  LESSON_PROFILE,
  setNamedNamespace,
  setTaskObjects,
} from '../../base/stores/lessonStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import { setLessonWorkAside } from '../../panels/keep/setAside.ts';
import { followLink } from '../../panels/keep/tab.ts';
import { holdTerminals } from '../../panels/terminal/resetTerminals.ts';
import { takeOwnFilesBack } from '../activity/ownFiles.ts';
import type { Home } from '../activity/Home.ts';
import { ProfileLoan } from '../activity/ProfileLoan.ts';
import { addressWith } from '../curriculum/coursePage.ts';
import { closeLessonFiles } from './lessonFiles.ts';
import {
  endAttempt,
  recallHome,
  rememberHome,
  saveLeft,
  usePlayer,
  visitId,
} from './playerStore.ts';
import { savedFiles } from './project/savedProject.ts';
import { noteLeft } from './unfinished.ts';

/** Makes the page's URL that of a lesson, or of none. */
export function setAddress(parameters: Readonly<Record<string, string>>): void {
  replaceUrl(addressWith(parameters));
  if (visitId()) followLink();
}

/** Takes the task off the screen. */
export function closeTask(): void {
  endAttempt();
  setNamedNamespace('');
  setTaskObjects([]);
}

class LessonLoan extends ProfileLoan {
  readonly cluster = 'lesson';
  readonly profile = LESSON_PROFILE;
  /** For each copy in Saved work that this page has made, what brings back its terminals. */
  readonly terminalsOf = new Map<string, () => void>();

  /** Copies the last lesson to Saved work. Until the worker has that copy, a reload finds the lesson whole. */
  async setWorkAside(): Promise<void> {
    const { entry } = usePlayer.getState();
    const title = entry ? plainTitle(entry.lesson.title) : useWork.getState().lesson;
    const copy = await setLessonWorkAside(this.profile, title);
    noteLeft(copy);
    if (copy && this.isOpen) this.terminalsOf.set(copy, holdTerminals());
    closeLessonFiles('all', entry && savedFiles(entry));
    resetUnfolded();
    setOpenedRollout('');
  }

  protected readHome = recallHome;

  protected writeHome(home: Home): void {
    // A reload can leave the files aside without the lesson's cluster.
    if (!useEditor.getState().aside) rememberHome(home);
  }

  protected async putAway(): Promise<void> {
    await this.setWorkAside();
    saveLeft();
  }

  protected clearPage(): void {
    if (usePlayer.getState().entry) setAddress({});
    closeTask();
    takeOwnFilesBack(recallHome().file);
  }
}

export const LESSON_LOAN = new LessonLoan();
