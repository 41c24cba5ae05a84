import type { TaskStatus } from '../../../course/lessons/Attempt.ts';
import { Attempt } from '../../../course/lessons/Attempt.ts';
import type { ExamResult } from '../../../course/lessons/Progress.ts';
import { shareAnId } from '../../../course/lessons/Progress.ts';
import type { ProjectFiles } from '../../../course/lessons/project.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import type { Asking } from '../../base/session/repeatAsking.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { outdateHop } from '../../base/stores/outdatedHop.ts';
import { reopenLessonWork, setLessonWorkAside } from '../../panels/keep/setAside.ts';
import { followLink } from '../../panels/keep/tab.ts';
import { queryParameters } from '../../base/link/address.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { resetUnfolded, setOpenedRollout } from '../../base/stores/applicationStore.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import {
  LESSON_PROFILE,
  setNamedNamespace,
  setTaskObjects,
} from '../../base/stores/lessonStore.ts';
import { isOpen, send } from '../../base/item/itemStore.ts';
import { beginWith, type Tool, usePanes } from '../../base/stores/paneStore.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import {
  openTab,
  returnToMap,
  setDockOpen,
  showPace,
  showView,
  useView,
} from '../../base/stores/viewStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import { showTask, arrangeLesson, showSubject, showTaskView, visitAfter } from './showTask.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { addressWith } from '../curriculum/coursePage.ts';
import { listCourseOf, parametersOf } from '../curriculum/catalogue.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { inLessonCluster, leaveLessonCluster, PORT, startLessonCluster } from './lessonCluster.ts';
import { closeLessonFiles } from './lessonFiles.ts';
import { readOwnScreen, showOwnScreen } from './ownScreen.ts';
import { NO_OBJECTS } from '../../base/screen/screenFields.ts';
import { skipLongWaits } from './skipLongWaits.ts';
import { repeatChecking } from './repeatChecking.ts';
import { recordDone } from './recordDone.ts';
import { loadShellFor } from './loadShellFor.ts';
import { putOwnFilesAside, takeOwnFilesBack } from './ownFiles.ts';
import {
  beginAttempt,
  beginSolving,
  chooseLesson,
  endAttempt,
  endSolving,
  readSaved,
  recordGuess,
  recordHelp,
  recordReveal,
  rememberScreen,
  save,
  saveLeft,
  setForwarding,
  showEndless,
  showLessonError,
  showNextHint,
  showStartFailure,
  showStatus,
  usePlayer,
  visitId,
} from './playerStore.ts';
import type { Unfinished } from './unfinished.ts';
import {
  findUnfinished,
  forgetUnfinished,
  noteAttempt,
  noteLeft,
  takeWorkBack,
} from './unfinished.ts';
import { useProgress } from '../curriculum/progress.ts';
import { replaceUrl } from '../../base/link/writeUrl.ts';
import { followTask } from './project/followTask.ts';
import { keepProject, saveOpenProject, stopKeepingProject } from './project/keepProject.ts';
import { savedFiles, savedStages } from './project/savedProject.ts';
import { takeSetUp } from './setUpAhead.ts';
import { classifyUrl } from '../../base/link/destinations.ts';
import { siblingUrl } from '../../base/link/experimentUrl.ts';
import { handedIn } from '../../base/session/handedIn.ts';

const loadShell = () => import('../../panels/terminal/pageShell.ts');

let current: Attempt | undefined;
let checking: Asking | undefined;
/** The lesson behind an article. The browser may have refused to store it. */
let waiting: ReturnType<typeof readSaved>;
/** The tool that was in front of that lesson. */
let waitingTool: Tool | undefined;

/** Clusters are started and left one after the other. */
let switching: Promise<void> = Promise.resolve();

usePlayer.subscribe(({ status }) => followTask(status && current, status));

/** Returns the attempt whose task is shown. */
export function currentAttempt(): Attempt | undefined {
  return current;
}

function replaceAttempt(next: Attempt | undefined): void {
  stopKeepingProject();
  waiting = undefined;
  checking?.stop();
  current?.end();
  current = next;
  if (next) next.onEndless = (endless) => next === current && showEndless(endless);
}

function reportOpened(): void {
  void send({ type: usePlayer.getState().exam ? 'examOpened' : 'lessonOpened' });
}

function setAddress(parameters: Readonly<Record<string, string>>): void {
  replaceUrl(addressWith(parameters));
  if (visitId()) followLink();
}

/**
 * Returns whether a task is solved by waiting. The clock pauses before such a task until it has been
 * read and its question answered, so that the learner does not miss what it is about.
 */
function isWatched({ lesson }: Attempt, index: number): boolean {
  return lesson.tasks[index]?.solution.length === 0;
}

function store(attempt: Attempt): void {
  save(attempt.records);
  if (attempt === current) noteAttempt(attempt);
}

const metIn = ({ results = [] }: TaskStatus): string => results.map((r) => r?.passed).join();

function show(attempt: Attempt, status: TaskStatus): TaskStatus {
  const { status: was, entry } = usePlayer.getState();
  if (attempt !== current || !entry || JSON.stringify(status) === JSON.stringify(was))
    return status;
  const moved = status.index !== was?.index;
  showStatus(status);
  if (status.phase === 'done') recordDone(entry, status);
  const justDone = !moved && status.phase === 'done' && !readCluster().past?.inPast;
  if (justDone) saveOpenProject();
  if (justDone && isWatched(attempt, status.index + 1)) director.pause();
  if (justDone && !usePlayer.getState().exam) void visitAfter(attempt, status);
  // A condition can be met by a response, which only the records keep through a reload.
  if (moved || status.phase !== was.phase || metIn(status) !== metIn(was)) store(attempt);
  return status;
}

async function refresh(attempt: Attempt): Promise<void> {
  show(attempt, await attempt.check(readTime().now));
}

/** Checks the task whenever its status may have changed, until the attempt is replaced. */
async function watch(attempt: Attempt): Promise<void> {
  if (attempt === current) keepProject(attempt);
  await loadShellFor(
    attempt.lesson.tasks.map(({ solution: _, ...checked }) => checked),
    attempt.lesson.project,
  );
  if (attempt !== current) return;
  checking?.stop();
  checking = repeatChecking(attempt, (status) => show(attempt, status));
}

/** Runs an action of the current attempt and shows its failure, unless the attempt has been replaced. */
async function act(action: (attempt: Attempt) => Promise<void>): Promise<void> {
  const attempt = current;
  try {
    if (attempt) await action(attempt);
  } catch (error) {
    if (attempt === current) showLessonError((error as Error).message);
  }
}

type Stages = readonly ProjectFiles[] | undefined;

interface Beginning {
  readonly readStages: () => Stages | Promise<Stages>;
  readonly pace?: Pace | undefined;
  readonly left?: Unfinished | undefined;
}

function prepare(entry: Entry, task: number, { readStages, pace, left }: Beginning): Promise<void> {
  replaceAttempt(new Attempt(entry.lesson, PORT));
  beginAttempt(entry);
  reportOpened();
  closeLessonFiles(entry.lesson.project ? 'all' : 'unchanged');
  const before = switching;
  switching = act(async (attempt) => {
    await before;
    const stages = await readStages();
    const setUp = task === 0 && !left ? await takeSetUp(entry.lesson, stages) : undefined;
    if (attempt !== current) return;
    // The cluster that is left records the visitor's file before its first wait.
    const started = startLessonCluster(entry.lesson, stages?.at(-1), setUp);
    putOwnFilesAside();
    // Shown at once, so that it does not replace a pace that the learner chooses while the lesson loads.
    if (pace) showPace(pace);
    await started;
    // Until now, the worker would have stored it with the user's own cluster.
    if (pace) choosePace(useView.getState().pace);
    save([]);
    const files = left && (await reopenLessonWork(left.copy).catch(() => undefined));
    if (attempt !== current) return;
    if (files) {
      attempt.records.push(...left.records);
      beginAttempt(entry, left.answers);
      // A later task that names no view stays on that of the first.
      showView('cluster');
    } else if (setUp) {
      attempt.records.push(...setUp.records);
      for (const [name, text] of setUp.files) PORT.files.write(name, text);
      showStartFailure(setUp.failure);
    } else {
      const { start, tasks } = entry.lesson;
      const readAtOnce = [tasks[task]?.let, tasks[task]?.check.filter((c) => c.same !== undefined)];
      await loadShellFor([start, tasks.slice(0, task), readAtOnce], entry.lesson.project);
      showStartFailure(await attempt.prepare(task, stages));
    }
    // The hops of the preparation appear at once, as after any change of pace.
    if (pace) director.paceChanged(useView.getState().pace);
    director.play();
    const status = show(attempt, await attempt.unchecked());
    // The user may have gone back to the course page meanwhile, which a task's view would close.
    const isCovered = useView.getState().inPlace === 'lessons';
    await showTask(attempt, status);
    if (isCovered) openTab('lessons');
    if (files && attempt === current) takeWorkBack(left, files);
    store(attempt);
    void watch(attempt);
  });
  return switching;
}

/** Closes the files of the last lesson. What the user did in it is kept, with its cluster. */
function putLessonAway(): void {
  stopKeepingProject();
  const { entry } = usePlayer.getState();
  const title = entry?.lesson.title;
  if (current) noteAttempt(current);
  noteLeft(
    setLessonWorkAside(LESSON_PROFILE, title ? plainTitle(title) : useWork.getState().lesson),
  );
  closeLessonFiles('all', entry && savedFiles(entry));
  resetUnfolded();
  setOpenedRollout('');
}

/** Opens a lesson on a clean cluster, at its first task or at a later one, unless it `continues` an unfinished attempt. */
export async function openLesson(
  entry: Entry,
  task = 0,
  exam?: ExamResult,
  continues = false,
): Promise<void> {
  // The course page can also be opened during the live use of a lecture.
  if (isOpen('liveUse')) await handedIn().moveTo(siblingUrl({}));
  // That has failed, or the user has opened a lecture while this lesson was downloaded.
  if (isOpen('lecture')) return;
  const isRestart = entry === usePlayer.getState().entry && !continues && !exam;
  if (!current && !inLessonCluster()) rememberScreen(readOwnScreen());
  putLessonAway();
  // Until its next task is stored, the last one has the only copy of an exam's results.
  if (!exam || exam.begun !== usePlayer.getState().exam?.begun) saveLeft();
  if (isRestart) forgetUnfinished(entry);
  const left = continues ? findUnfinished(entry) : undefined;
  chooseLesson(entry, exam);
  setDockOpen(false);
  arrangeLesson(entry.lesson, task);
  setAddress(exam ? { exam: String(exam.seed) } : parametersOf(entry));
  const paceIsChosen = queryParameters(window.location.search).has('pace');
  const pace = paceIsChosen ? undefined : entry.lesson.start.pace;
  return prepare(entry, task, { readStages: () => savedStages(entry, task), pace, left });
}

/** Rebuilds the cluster as a task expects it. Resolves to whether that task is now open. */
export async function prepareAgain(entry: Entry, index: number, stages: Stages): Promise<boolean> {
  const prepared = prepare(entry, index, { readStages: () => stages });
  const attempt = current;
  await prepared;
  return attempt === current && usePlayer.getState().status !== undefined;
}

/** Continues an earlier attempt, once `restore` has put its cluster back. */
export function continueAttempt(
  entry: Entry,
  restore: () => Promise<Attempt['records']>,
): Promise<void> {
  replaceAttempt(new Attempt(entry.lesson, PORT));
  beginAttempt(entry);
  switching = act(async (attempt) => {
    attempt.records.push(...(await restore()));
    show(attempt, await attempt.unchecked());
    void watch(attempt);
  });
  return switching;
}

/** Continues the stored lesson if its cluster is open. Returns whether a lesson is under way. */
export function resumeLesson(): boolean {
  if (current || !inLessonCluster()) return current !== undefined;
  const tool = waiting && waitingTool;
  const saved = waiting ?? readSaved();
  const read = saved && readLesson(saved.source);
  if (!saved || !read || 'problems' in read) return false;
  const entry = { course: saved.course, source: saved.source, lesson: read.value };
  // The URL of a reloaded lesson has the learner's own choice of view.
  const hasScreen = /[?&](lesson|exam|view|panel)=/.test(window.location.search);
  replaceAttempt(new Attempt(entry.lesson, PORT, saved.records));
  beginAttempt(entry, saved.lasting);
  arrangeLesson(entry.lesson, saved.records.at(-1)?.index ?? 0);
  beginWith(tool);
  reportOpened();
  void act(async (attempt) => {
    // Only a listed lesson has a URL.
    await fetchClicked(() => listCourseOf(entry.lesson.id));
    if (saved.isOutdated && attempt === current && findUnfinished(entry)) {
      await openLesson(entry, 0, undefined, true);
      return;
    }
    if (await attempt.catchUp()) director.play();
    const { index, vars } = show(attempt, await attempt.unchecked());
    if (attempt !== current) return;
    if (useView.getState().inPlace !== 'lessons' && !hasScreen) showTaskView(attempt, index);
    showSubject(entry.lesson, { index, vars });
    void watch(attempt);
  });
  return true;
}

/** Resolves when the cluster of the lesson that was opened last is set up. */
export function lessonPrepared(): Promise<void> {
  return switching;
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
  if (!current || !status) return;
  showTaskView(current, status.index);
}

function closeTask(type: 'lessonSuspended' | 'lessonEnded'): void {
  replaceAttempt(undefined);
  endAttempt();
  setNamedNamespace('');
  setTaskObjects([]);
  void send({ type });
}

/** Lets the lesson wait in its profile, with its files, until `resumeLesson`. */
export function suspendLesson(): void {
  if (!current) return;
  const saved = save(current.records);
  closeTask('lessonSuspended');
  waiting = saved;
  waitingTool = usePanes.getState().tool;
}

function close(): void {
  closeTask('lessonEnded');
  // The objects on the user's screen exist only once their cluster is back.
  showOwnScreen({ ...usePlayer.getState().ownScreen, ...NO_OBJECTS });
  takeOwnFilesBack(usePlayer.getState().home.file);
  setAddress({});
}

/** Ends the lesson and returns to the visitor's own cluster. */
export function leaveLesson(): Promise<void> {
  putLessonAway();
  saveLeft();
  close();
  const left = switching.then(async () => {
    await leaveLessonCluster();
    const { show: subview = 'diagram', subject = '' } = usePlayer.getState().ownScreen ?? {};
    if (!current) showOwnScreen({ show: subview, subject });
  });
  switching = left.catch(() => undefined);
  return left;
}

// Opening another profile suspends the lesson: none of its steps may reach that cluster.
useContextOf.subscribe((now, was) => {
  if (was.profile === LESSON_PROFILE && now.profile !== LESSON_PROFILE && current) close();
});

useWork.subscribe(({ clusters }, was) => {
  const work = clusters[LESSON_PROFILE];
  if (current && work && work !== was.clusters[LESSON_PROFILE]) noteAttempt(current, true);
});

// The tasks of an open lesson must not count for the next person at this computer.
useProgress.subscribe((now, was) => {
  if (!(current ?? waiting) || was.id === undefined || shareAnId(now, was)) return;
  replaceAttempt(undefined);
  leaveLesson().catch(reportFailure);
});

/** Records the visitor's prediction for a task. */
export function guess(index: number, value: string): void {
  recordGuess(index, value);
  if (current && isWatched(current, index)) director.play();
  if (current) store(current);
}

/** Continues with the learner's files, although they lack something. */
export function dismissStartFailure(): void {
  showStartFailure(undefined);
  if (current) store(current);
}

/** Shows a task's next hint, or its solution. */
export function revealHint(index: number, isSolution: boolean): void {
  if (isSolution) recordHelp(index);
  showNextHint(index);
  if (current) store(current);
}

/** Shows the causes for the rest of a task. */
export function revealCauses(index: number): void {
  recordReveal(index);
  if (current) store(current);
}

/** Begins the next task. */
export function nextTask(): Promise<void> {
  return act(async (attempt) => {
    await attempt.next();
    outdateHop();
    const status = show(attempt, await attempt.unchecked());
    const { question } = attempt.lesson.tasks[status.index]!;
    if (isWatched(attempt, status.index) && !question) director.play();
    await showTask(attempt, status);
    store(attempt);
    await refresh(attempt);
  });
}

/** Runs the solution of the current task at the visitor's pace. */
export function solveTask(): Promise<void> {
  return act(async (attempt) => {
    const index = usePlayer.getState().status?.index ?? 0;
    recordHelp(index);
    store(attempt);
    beginSolving();
    const code = await fetchClicked(() => import('./showSolution.ts'));
    if (!code) return endSolving(undefined);
    // Any request in the past begins a branch. Without one, Play would repeat what was undone.
    if (readCluster().past?.inPast) await PORT.hurried.request({ method: 'GET', path: '/version' });
    director.play();
    const outcome = await code.showSolution(attempt, index);
    const inTerminal = usePanes.getState().visible.includes('terminal');
    if (inTerminal && outcome.output) {
      const shell = await fetchClicked(loadShell);
      shell?.useTerminals.getState().shown.print(`${outcome.output}\n`);
    }
    if (usePlayer.getState().status?.index === index) {
      endSolving(inTerminal ? undefined : outcome);
    }
    await refresh(attempt);
  });
}

/** Runs the clock as fast as possible until the current task is done. */
export function fastForward(goesOn?: (status: TaskStatus) => boolean): Promise<void> {
  return act(async (attempt) => {
    setForwarding(true);
    // A seek or Undo meanwhile ends it.
    await attempt.fastForward(goesOn).catch((error: unknown) => {
      if (attempt === current) reportFailure(error);
    });
    await refresh(attempt);
    setForwarding(false);
  });
}

skipLongWaits(fastForward, (index) => !current || isWatched(current, index));
