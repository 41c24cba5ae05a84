import type { Attempt, TaskStatus } from '../../../course/lessons/Attempt.ts';
import type { ExamResult } from '../../../course/lessons/Progress.ts';
import { shareAnId } from '../../../course/lessons/Progress.ts';
import type { ProjectFiles } from '../../../course/lessons/project.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import { turnsTaken } from '../../base/item/Activity.ts';
import { isOpen, readOpenItem, send, whenOpenItem } from '../../base/item/itemStore.ts';
import { isMoving } from '../../base/item/OpenItem.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { queryParameters } from '../../base/link/address.ts';
import { classifyUrl } from '../../base/link/destinations.ts';
import { siblingUrl } from '../../base/link/experimentUrl.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { outdateHop } from '../../base/stores/outdatedHop.ts';
import { beginWith, usePanes } from '../../base/stores/paneStore.ts';
import {
  openTab,
  returnToMap,
  setDockOpen,
  showPace,
  showView,
  useView,
} from '../../base/stores/viewStore.ts';
import { reopenLessonWork } from '../../panels/keep/setAside.ts';
import { putOwnFilesAside } from '../activity/ownFiles.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { listCourseOf, parametersOf, taskKeys } from '../curriculum/catalogue.ts';
import { useProgress } from '../curriculum/progress.ts';
import { LessonActivity } from './LessonActivity.ts';
import { PORT, startLessonCluster } from './lessonCluster.ts';
import { claimOpenFiles, closeLessonFiles } from './lessonFiles.ts';
import { LESSON_LOAN, setAddress } from './lessonLoan.ts';
import { loadShellFor } from './loadShellFor.ts';
import {
  beginAttempt,
  beginSolving,
  chooseLesson,
  endSolving,
  readSaved,
  recordGuess,
  recordHelp,
  rememberScreen,
  setForwarding,
  showStartFailure,
  usePlayer,
} from './playerStore.ts';
import { followTask } from './project/followTask.ts';
import { savedStages } from './project/savedProject.ts';
import { takeSetUp } from './setUpAhead.ts';
import { arrangeLesson, showSubject, showTask, showTaskView } from './showTask.ts';
import { skipLongWaits } from './skipLongWaits.ts';
import type { Unfinished } from './unfinished.ts';
import { findUnfinished, forgetUnfinished, takeFilesBack, takeWorkBack } from './unfinished.ts';

const loadShell = () => import('../../panels/terminal/pageShell.ts');

const asLesson = (activity: unknown) => (activity instanceof LessonActivity ? activity : undefined);

/** Returns the lesson whose task is shown, unless it has been left. */
export function playingLesson(): LessonActivity | undefined {
  const lesson = asLesson(readOpenItem().activity);
  return lesson?.isOnScreen ? lesson : undefined;
}

/** Returns its attempt. */
export const currentAttempt = (): Attempt | undefined => playingLesson()?.attempt;

usePlayer.subscribe(({ status }) => followTask(status && currentAttempt(), status));

async function act(action: (lesson: LessonActivity) => Promise<void> | void): Promise<void> {
  const lesson = playingLesson();
  await lesson?.act(() => action(lesson));
}

const start = (activity: LessonActivity): Promise<void> => send({ type: 'start', activity });

type Stages = readonly ProjectFiles[] | undefined;

interface Beginning {
  readonly stages: Stages;
  readonly pace?: Pace | undefined;
  readonly left?: Unfinished | undefined;
}

/** Brings a new cluster to the beginning of a task, or to where an attempt was `left`. Resolves to whether it was that. */
async function prepare(lesson: LessonActivity, task: number, { stages, pace, left }: Beginning) {
  const { attempt, loan } = lesson;
  const entry = usePlayer.getState().entry!;
  const { start: first, tasks, project } = entry.lesson;
  const setUp =
    task === 0 && !left ? await lesson.during(takeSetUp(entry.lesson, stages)) : undefined;
  // The loan records the visitor's file before the first wait.
  const started = startLessonCluster(entry.lesson, stages?.at(-1), setUp);
  putOwnFilesAside();
  lesson.store();
  // Shown at once, so that it does not replace a pace that the learner chooses while the lesson loads.
  if (pace) showPace(pace);
  await started;
  // Until now, the worker would have stored it with the user's own cluster.
  if (pace) choosePace(useView.getState().pace);
  const files = await lesson.during(
    left && (await reopenLessonWork(left.copy).catch(() => undefined)),
  );
  stayInProfile(lesson);
  if (left && files) {
    attempt.records.push(...left.records);
    beginAttempt(entry, left.answers);
    // A later task that names no view stays on that of the first.
    showView('cluster');
    loan.terminalsOf.get(left.copy)?.();
  } else if (setUp) {
    attempt.records.push(...setUp.records);
    for (const [name, text] of setUp.files) PORT.files.write(name, text);
    showStartFailure(setUp.failure);
  } else {
    const readAtOnce = [tasks[task]?.let, tasks[task]?.check.filter((c) => c.same !== undefined)];
    await lesson.during(loadShellFor([first, tasks.slice(0, task), readAtOnce], project));
    showStartFailure(await lesson.during(attempt.prepare(task, stages)));
  }
  // The hops of the preparation appear at once, as after any change of pace.
  if (pace) director.paceChanged(useView.getState().pace);
  director.play();
  const status = await lesson.showUnchecked();
  // The user may have gone back to the course page meanwhile, which a task's view would close.
  const isCovered = useView.getState().inPlace === 'lessons';
  await showTask(lesson, status);
  if (isCovered) openTab('lessons');
  if (left && files) takeFilesBack(left, files);
  lesson.watch();
  return files !== undefined;
}

/** Opening another profile suspends the lesson: none of its steps may reach that cluster. */
function stayInProfile(lesson: LessonActivity): void {
  const leave = async (): Promise<void> => {
    await send({ type: 'suspend' });
    setAddress({});
    LESSON_LOAN.giveBackPage();
  };
  lesson.onLeft(useContextOf.subscribe(() => LESSON_LOAN.isOpen || leave()));
}

/** From now on, a reload resumes the attempt. */
function storeRecords(lesson: LessonActivity): void {
  lesson.storedRecords = lesson.attempt.records;
  lesson.store();
}

/** Returns the index of the first task that the learner has not done, or else 0. */
export function firstOpenTask(entry: Entry): number {
  const { done } = useProgress.getState();
  return Math.max(
    0,
    taskKeys(entry).findIndex((key) => !done.includes(key)),
  );
}

/**
 * Opens a lesson on a clean cluster, at its first task or at a later one, unless it `continues` an
 * unfinished attempt. Resolves when it is on screen; `turnsTaken` waits for its task.
 */
export async function openLesson(
  entry: Entry,
  task = 0,
  exam?: ExamResult,
  continues = false,
): Promise<void> {
  // The course page can also be opened during the live use of a lecture.
  if (isOpen('liveUse')) await handedIn().moveTo(siblingUrl({}));
  const isRestart = entry === usePlayer.getState().entry && !continues && !exam;
  const lesson = new LessonActivity(entry, exam !== undefined, async () => {
    await LESSON_LOAN.setWorkAside();
    if (isRestart) forgetUnfinished(entry);
    const left = continues ? findUnfinished(entry) : undefined;
    rememberScreen(LESSON_LOAN.borrowScreen());
    chooseLesson(entry, exam);
    lesson.store();
    setDockOpen(false);
    arrangeLesson(entry.lesson, task);
    setAddress(exam ? { exam: String(exam.seed) } : parametersOf(entry));
    const paceIsChosen = queryParameters(window.location.search).has('pace');
    const pace = paceIsChosen ? undefined : entry.lesson.start.pace;
    return async () => {
      const stages = await lesson.during(savedStages(entry, task));
      const hasContinued = await prepare(lesson, task, { stages, pace, left });
      // Until the worker has stored the new cluster, a reload would find the last one.
      void lesson.act(async () => {
        // Storing at once would delay the first picture.
        await lesson.during(whenOpenItem((open) => !isMoving(open)));
        await lesson.during(session.order({ ask: 'keep' }).catch(() => undefined));
        if (left && hasContinued) takeWorkBack(left);
        storeRecords(lesson);
      });
    };
  });
  await start(lesson);
}

/** Replaces the open attempt and its cluster. Resolves to whether a task is then open. */
async function replaceAttempt(entry: Entry, work: (lesson: LessonActivity) => Promise<unknown>) {
  const lesson = new LessonActivity(entry, usePlayer.getState().exam !== undefined, () => {
    beginAttempt(entry);
    return () => work(lesson).then(() => storeRecords(lesson));
  });
  lesson.storedRecords = playingLesson()?.storedRecords ?? [];
  await start(lesson);
  await turnsTaken();
  return lesson === playingLesson() && usePlayer.getState().status !== undefined;
}

/** Rebuilds the cluster as a task expects it. Resolves to whether that task is now open. */
export function prepareAgain(entry: Entry, index: number, stages: Stages): Promise<boolean> {
  return replaceAttempt(entry, (lesson) => {
    closeLessonFiles(entry.lesson.project ? 'all' : 'unchanged');
    return prepare(lesson, index, { stages });
  });
}

/** Continues an earlier attempt, once `restore` has put its cluster back. */
export function continueAttempt(
  entry: Entry,
  restore: () => Promise<Attempt['records']>,
): Promise<unknown> {
  return replaceAttempt(entry, async (lesson) => {
    lesson.attempt.records.push(...(await restore()));
    await lesson.showUnchecked();
    stayInProfile(lesson);
    lesson.watch();
  });
}

/** Continues the lesson that waits or is stored. Resolves to whether a lesson is under way. */
export async function resumeLesson(): Promise<boolean> {
  if (readOpenItem().lesson !== 'none' && !asLesson(readOpenItem().activity)) await turnsTaken();
  const { activity, waiting, lesson: state } = readOpenItem();
  if (asLesson(activity) || state === 'none') return asLesson(activity) !== undefined;
  const { saved = readSaved(), tool } = asLesson(waiting)?.left ?? {};
  const read = saved && readLesson(saved.source);
  if (!saved || !read || 'problems' in read) return false;
  const { records, lasting, isOutdated } = saved;
  if (records.length > 0 && !LESSON_LOAN.isOpen) return false;
  const entry = { course: saved.course, source: saved.source, lesson: read.value };
  // The URL of a reloaded lesson has the learner's own choice of view.
  const hasScreen = /[?&](lesson|exam|view|panel)=/.test(window.location.search);
  const lesson = new LessonActivity(entry, lasting.exam !== undefined, () => {
    lesson.storedRecords = lesson.attempt.records;
    lesson.attempt.records.push(...records);
    LESSON_LOAN.borrowScreen(lasting.ownScreen);
    beginAttempt(entry, lasting);
    if (records.length === 0) claimOpenFiles();
    arrangeLesson(entry.lesson, records.at(-1)?.index ?? 0);
    beginWith(tool);
    return async () => {
      // Only a listed lesson has a URL.
      await lesson.during(fetchClicked(() => listCourseOf(entry.lesson.id)));
      if (records.length === 0 || (isOutdated && findUnfinished(entry)))
        return openAgain(entry, lasting.exam);
      stayInProfile(lesson);
      // The restored cluster passes through its past, where the task has not begun.
      await lesson.during(session.order({ ask: 'arrive' }).then(() => session.caughtUp()));
      if (await lesson.during(lesson.attempt.catchUp())) director.play();
      const { index, vars } = await lesson.showUnchecked();
      if (useView.getState().inPlace !== 'lessons' && !hasScreen)
        showTaskView(lesson.attempt, index);
      showSubject(entry.lesson, { index, vars });
      lesson.watch();
    };
  });
  await start(lesson);
  return true;
}

/** Sets up a lesson whose stored cluster is not, or no longer, the learner's latest. */
function openAgain(entry: Entry, exam: ExamResult | undefined): void {
  const { id, tasks } = entry.lesson;
  const asked = exam?.tasks.find(({ lesson }) => lesson === id)?.task;
  const task = exam ? tasks.findIndex((one) => one.id === asked) : firstOpenTask(entry);
  void openLesson(entry, task, exam, !exam);
}

/** Puts the open lesson into the URL, which lacks it if the lesson was resumed or is covered. */
export function nameLesson(): void {
  const { entry, exam } = usePlayer.getState();
  if (entry && !exam && classifyUrl(window.location).name === '') setAddress(parametersOf(entry));
}

/** Shows the lesson that is under way in place of the course page. */
export function returnToLesson(): void {
  const { entry, status } = usePlayer.getState();
  if (!entry) return;
  returnToMap();
  setAddress(parametersOf(entry));
  const attempt = currentAttempt();
  if (attempt && status) showTaskView(attempt, status.index);
}

/** Ends the lesson and returns to the visitor's own cluster. */
export const leaveLesson = (): Promise<void> => send({ type: 'end', loan: LESSON_LOAN });

// The tasks of an open lesson must not count for the next person at this computer.
useProgress.subscribe((now, was) => {
  const { activity, waiting } = readOpenItem();
  const lesson = asLesson(activity) ?? asLesson(waiting);
  if (!lesson || was.id === undefined || shareAnId(now, was)) return;
  lesson.isOnScreen = false;
  void leaveLesson();
});

/** Records the visitor's prediction for a task. */
export function guess(index: number, value: string): void {
  recordGuess(index, value);
  if (playingLesson()?.isWatched(index)) director.play();
}

/** Begins the next task. */
export function nextTask(): Promise<void> {
  return act(async (lesson) => {
    await lesson.during(lesson.attempt.next());
    outdateHop();
    const status = await lesson.showUnchecked();
    const { question } = lesson.attempt.lesson.tasks[status.index]!;
    if (lesson.isWatched(status.index) && !question) director.play();
    await showTask(lesson, status);
    lesson.store();
    await lesson.check();
  });
}

/** Runs the solution of the current task at the visitor's pace. */
export function solveTask(): Promise<void> {
  return act(async (lesson) => {
    const index = usePlayer.getState().status?.index ?? 0;
    recordHelp(index);
    beginSolving();
    const code = await lesson.during(fetchClicked(() => import('./showSolution.ts')));
    if (!code) return endSolving(undefined);
    // Any request in the past begins a branch. Without one, Play would repeat what was undone.
    if (readCluster().past?.inPast)
      await lesson.during(PORT.hurried.request({ method: 'GET', path: '/version' }));
    director.play();
    const outcome = await lesson.during(code.showSolution(lesson.attempt, index));
    const inTerminal = usePanes.getState().visible.includes('terminal');
    if (inTerminal && outcome.output) {
      const shell = await lesson.during(fetchClicked(loadShell));
      shell?.useTerminals.getState().shown.print(`${outcome.output}\n`);
    }
    if (usePlayer.getState().status?.index === index) endSolving(inTerminal ? undefined : outcome);
    await lesson.check();
  });
}

/** Runs the clock as fast as possible until the current task is done. */
export function fastForward(goesOn?: (status: TaskStatus) => boolean): Promise<void> {
  return act(async (lesson) => {
    setForwarding(true);
    // A seek or Undo meanwhile ends it.
    await lesson.during(lesson.attempt.fastForward(goesOn)).catch(reportFailure);
    await lesson.check();
    setForwarding(false);
  });
}

skipLongWaits(fastForward, (index) => playingLesson()?.isWatched(index) ?? true);
