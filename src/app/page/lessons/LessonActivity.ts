import type { TaskStatus } from '../../../course/lessons/Attempt.ts';
import { Attempt } from '../../../course/lessons/Attempt.ts';
import type { TaskRecord } from '../../../course/lessons/TaskRecord.ts';
import { Activity } from '../../base/item/Activity.ts';
import { readOpenItem } from '../../base/item/itemStore.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import type { Tool } from '../../base/stores/paneStore.ts';
import { usePanes } from '../../base/stores/paneStore.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { PORT } from './lessonCluster.ts';
import { closeTask, LESSON_LOAN } from './lessonLoan.ts';
import { loadShellFor } from './loadShellFor.ts';
import { save, showEndless, showLessonError, showStatus, usePlayer } from './playerStore.ts';
import { keepProject, saveOpenProject, stopKeepingProject } from './project/keepProject.ts';
import { recordDone } from './recordDone.ts';
import { repeatChecking } from './repeatChecking.ts';
import { visitAfter } from './showTask.ts';
import { noteAttempt } from './unfinished.ts';

/** What the learner can ask for or answer, besides working in the cluster. */
const CHOICES = ['guesses', 'hints', 'helped', 'revealed', 'startFailure'] as const;

const metIn = ({ results = [] }: TaskStatus): string => results.map((r) => r?.passed).join();

/** Puts a lesson on the screen, and returns the work that leads to its task. */
type Begin = () => Promise<() => Promise<void>> | (() => Promise<void>);

/** One attempt at a lesson, or at a task of an exam. */
export class LessonActivity extends Activity {
  readonly kind: 'lesson' | 'exam';
  readonly loan = LESSON_LOAN;
  readonly attempt: Attempt;
  /** The player's store is about this attempt. */
  isOnScreen = false;
  /** The records that fit the stored cluster. Without any, a reload sets the lesson up again. */
  storedRecords: TaskRecord[] = [];
  /** How it was left. The browser may have refused to store that. */
  left: { readonly saved: ReturnType<typeof save>; readonly tool: Tool | undefined } | undefined;
  readonly #begin: Begin;

  constructor({ lesson }: Entry, isExam: boolean, begin: Begin) {
    super();
    this.kind = isExam ? 'exam' : 'lesson';
    this.attempt = new Attempt(lesson, PORT);
    this.attempt.onEndless = showEndless;
    this.#begin = begin;
    this.onLeft(stopKeepingProject, () => this.attempt.end());
  }

  async start(): Promise<void> {
    const prepare = await this.#begin();
    this.isOnScreen = true;
    void this.inTurn(() => this.act(prepare));
  }

  override finish(): void {
    if (this.isOnScreen) this.left = { saved: this.store(), tool: usePanes.getState().tool };
    if (readOpenItem().waiting === this) closeTask();
  }

  /** Does something, and shows its failure unless the lesson has been left. */
  async act(action: () => Promise<unknown> | void): Promise<void> {
    try {
      await action();
    } catch (error) {
      if (!this.signal.aborted) showLessonError((error as Error).message);
    }
  }

  /**
   * Returns whether a task is solved by waiting. The clock pauses before such a task until it has been
   * read and its question answered, so that the learner does not miss what it is about.
   */
  isWatched(index: number): boolean {
    return this.attempt.lesson.tasks[index]?.solution.length === 0;
  }

  store(): ReturnType<typeof save> {
    if (usePlayer.getState().status) noteAttempt(this.attempt);
    return save(this.storedRecords);
  }

  /** Shows the task without waiting for its checks. */
  async showUnchecked(): Promise<TaskStatus> {
    return this.#show(await this.during(this.attempt.unchecked()));
  }

  async check(): Promise<void> {
    this.#show(await this.during(this.attempt.check(readTime().now)));
  }

  /** Checks the task whenever its status may have changed, and stores what the learner does. */
  watch(): void {
    const { attempt } = this;
    keepProject(attempt);
    this.onLeft(
      usePlayer.subscribe(
        (now, was) => CHOICES.some((key) => now[key] !== was[key]) && this.store(),
      ),
      useWork.subscribe(({ clusters }, was) => {
        const work = clusters[LESSON_PROFILE];
        if (work && work !== was.clusters[LESSON_PROFILE]) noteAttempt(attempt, true);
      }),
    );
    const checked = attempt.lesson.tasks.map(({ solution: _, ...task }) => task);
    void this.act(async () => {
      await this.during(loadShellFor(checked, attempt.lesson.project));
      this.onLeft(repeatChecking(attempt, (status) => this.#show(status)).stop);
    });
  }

  #show(status: TaskStatus): TaskStatus {
    const { status: was, entry, exam } = usePlayer.getState();
    if (!entry || JSON.stringify(status) === JSON.stringify(was)) return status;
    const moved = status.index !== was?.index;
    showStatus(status);
    if (status.phase === 'done') recordDone(entry, status);
    const justDone = !moved && status.phase === 'done' && !readCluster().past?.inPast;
    if (justDone) saveOpenProject();
    if (justDone && this.isWatched(status.index + 1)) director.pause();
    if (justDone && !exam) visitAfter(this, status);
    // A condition can be met by a response, which only the records keep through a reload.
    if (moved || status.phase !== was.phase || metIn(status) !== metIn(was)) this.store();
    return status;
  }
}
