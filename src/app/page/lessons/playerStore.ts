import { create } from 'zustand';
import type { TaskStatus } from '../../../course/lessons/Attempt.ts';
import type { TaskRecord } from '../../../course/lessons/TaskRecord.ts';
import type { Lesson, Task } from '../../../course/lessons/Lesson.ts';
import type { ExamResult } from '../../../course/lessons/Progress.ts';
import type { Outcome } from '../../../course/lessons/runCommand.ts';
import type { StartFailure } from '../../../course/lessons/startProject.ts';
import { director } from '../../base/stores/Director.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { readTab } from '../../panels/keep/tab.ts';
import { storage } from '../../base/kit/storage.ts';
import { queryParameters } from '../../base/link/address.ts';
import { hideCauses, setProject } from '../../base/stores/lessonStore.ts';
import { setSituations } from '../../base/stores/permissions.ts';
import type { OpenItem } from '../../base/item/OpenItem.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import type { OfLearner } from '../curriculum/progress.ts';
import { ATTEMPTS_KEY, isOfCurrentLearner } from '../curriculum/progress.ts';
import type { Home } from './spareProfile.ts';

/** The part of the player's state that survives a reload. */
export interface Lasting {
  readonly home: Home;
  /** What the user saw of their own cluster. Earlier releases did not store it. */
  readonly ownScreen?: Partial<Screen> | undefined;
  /** Files that the lesson added to the editor, with their text at that time. */
  readonly opened: readonly {
    readonly id: number;
    readonly text: string;
    /** The user has created or opened it, so the lesson cannot provide it again. */
    readonly isUsers?: boolean;
  }[];
  /** The chosen option of each task's question, by the task's index. */
  readonly guesses: Readonly<Record<number, string>>;
  /** The options that were chosen first. A later choice may already have seen the result. */
  readonly firstGuesses: Readonly<Record<number, string>>;
  /** Indexes of the tasks whose solution was shown or run. */
  readonly helped: readonly number[];
  /** Indexes of the tasks whose causes the visitor has asked to see. */
  readonly revealed: readonly number[];
  /** How many hints each task shows, by its index. The solution counts as the last. */
  readonly hints: Readonly<Record<number, number>>;
  /** What is wrong with the files that a writing lesson began with, until the learner keeps them. */
  readonly startFailure?: StartFailure | undefined;
  readonly exam: ExamResult | undefined;
}

/** What the learner has guessed and asked for. */
export type Answers = Pick<Lasting, 'guesses' | 'firstGuesses' | 'helped' | 'revealed' | 'hints'>;

interface Player extends Lasting {
  readonly entry: Entry | undefined;
  /** Is undefined while the cluster is prepared. */
  readonly status: TaskStatus | undefined;
  /** Why the cluster could not be prepared, or ''. */
  readonly error: string;
  /** The command of a check that does not end, or ''. */
  readonly endless: string;
  readonly solving: boolean;
  readonly forwarding: boolean;
  /** What the solution printed, unless the terminal shows it. */
  readonly outcome: Outcome | undefined;
  /** Returns to where the learner was before a reset, until they go on. */
  readonly undoReset: (() => Promise<void>) | undefined;
  /** The lines that the solution changed while there was no room to show the editor. */
  readonly hiddenChange:
    | { readonly file: EditorFile; readonly lines: readonly number[] }
    | undefined;
}

/** The player's state between two lessons. */
const IDLE = {
  entry: undefined,
  status: undefined,
  error: '',
  endless: '',
  solving: false,
  forwarding: false,
  outcome: undefined,
  hiddenChange: undefined,
  undoReset: undefined,
  startFailure: undefined,
} as const;

const DEFAULT_HOME: Home = { profile: 'lab', pace: 'story', playing: true, file: 0 };

/** The open lesson. */
export const usePlayer = create<Player>(() => ({
  ...IDLE,
  home: DEFAULT_HOME,
  opened: [],
  hints: {},
  guesses: {},
  firstGuesses: {},
  helped: [],
  revealed: [],
  exam: undefined,
}));

/** Returns the view that a task or an earlier one names. */
export function taskView({ tasks }: Lesson, index: number): Task['view'] {
  return tasks.slice(0, index + 1).findLast((t) => t.view)?.view;
}

function hidesCauses({ entry, status, exam, revealed }: Player): boolean {
  if (!entry) return false;
  const isDone = status?.phase === 'done';
  if (exam) return !isDone;
  const { tasks, causes } = entry.lesson;
  const hides = (task?: Task): boolean =>
    task !== undefined && (task.causes ?? causes) === 'hidden';
  const index = status?.index ?? 0;
  if (!hides(tasks[index]) || (status && revealed.includes(index))) return false;
  // The faults of the next task may be in the cluster already.
  return !isDone || hides(tasks[index + 1]);
}

let releaseCaption: (() => void) | undefined;

usePlayer.subscribe(({ entry }, was) => {
  if (entry === was.entry) return;
  releaseCaption?.();
  if (entry?.lesson.captions === 'state') releaseCaption = director.captions.claimStory('lesson');
});

usePlayer.subscribe((player) => {
  const hidden = hidesCauses(player);
  const index = player.status?.index ?? 0;
  const view = player.entry && taskView(player.entry.lesson, index);
  const task = player.entry?.lesson.tasks[index];
  const isAsked = task?.question !== undefined;
  hideCauses('lesson', hidden);
  setProject(player.entry?.lesson.project ?? '');
  setSituations({
    openQuestion: isAsked && player.guesses[index] === undefined && player.status?.phase !== 'done',
    hiddenRemedies: task?.remedies === 'hidden',
    hiddenTraffic: hidden && view !== 'traffic' && view !== 'race',
  });
});

/** The lesson of a visit. It includes the lesson's text, to which the records belong. */
interface Saved extends OfLearner {
  readonly visit: string;
  readonly course: string;
  readonly source: string;
  readonly records: TaskRecord[];
  readonly lasting: Lasting;
  /** Another visit has continued it. */
  readonly isOutdated?: boolean;
}

const VISITS_MAX = 6;

/** Returns the id of this tab's visit. A block in another page has none. */
export function visitId(): string | undefined {
  return queryParameters(window.location.search).has('embed') ? undefined : readTab()?.visit;
}

function allSaved(): readonly (Saved | null)[] {
  const saved = storage.readJson(ATTEMPTS_KEY);
  return Array.isArray(saved) ? saved : [];
}

/** Returns the lessons that the learner had open in the last visits, the latest first. */
export function savedLessons(): readonly Saved[] {
  return allSaved().filter(
    (s): s is Saved =>
      typeof s?.source === 'string' && Array.isArray(s.records) && isOfCurrentLearner(s),
  );
}

/** Returns the lesson that this tab's visit had open. */
export function readSaved(): Saved | undefined {
  return savedLessons().find(({ visit }) => visit === visitId());
}

/** Records that a visit's lesson was continued elsewhere, until that visit stores it again. */
export function markOutdated(visit: string): void {
  const all = allSaved().map((s) => (s?.visit === visit ? { ...s, isOutdated: true } : s));
  storage.write(ATTEMPTS_KEY, JSON.stringify(all));
}

let lastSaved: Saved | undefined;

function write(visit: string): void {
  if (visit === '') return;
  const others = allSaved().filter((s) => s?.visit !== visit);
  const all = lastSaved ? [lastSaved, ...others] : others;
  storage.write(ATTEMPTS_KEY, JSON.stringify(all.slice(0, VISITS_MAX)));
}

/** Each lesson that is opened from the search has its own visit, and would push this one out of the list. */
function saveAgain(): void {
  if (lastSaved) write(lastSaved.visit);
}

/** Returns the answers alone. Earlier releases stored no hints. */
export function answersIn({ guesses, firstGuesses, helped, revealed, hints }: Answers): Answers {
  return { guesses, firstGuesses, helped, revealed, hints: { ...hints } };
}

/** Stores the open lesson for this tab's visit. Returns what it stores. */
export function save(records: TaskRecord[]): Saved | undefined {
  const visit = visitId() ?? '';
  const player = usePlayer.getState();
  const { entry, home, ownScreen, opened, startFailure, exam } = player;
  const lasting = { home, ownScreen, opened, startFailure, exam, ...answersIn(player) };
  lastSaved = entry && {
    visit,
    course: entry.course,
    source: entry.source,
    records: structuredClone(records),
    lasting,
  };
  write(visit);
  document.addEventListener('visibilitychange', saveAgain);
  return lastSaved;
}

/** Gives the open lesson the new id of its course, under which its progress is recorded. */
export function renameOpenCourse(from: string, course: string): void {
  const { entry } = usePlayer.getState();
  if (entry?.course !== from) return;
  usePlayer.setState({ entry: { ...entry, course } });
  lastSaved &&= { ...lastSaved, course };
  saveAgain();
}

/** Takes a lesson without the answers to the one before. */
export function chooseLesson(entry: Entry, exam: ExamResult | undefined): void {
  usePlayer.setState({
    entry,
    status: undefined,
    hints: {},
    guesses: {},
    firstGuesses: {},
    helped: [],
    revealed: [],
    exam,
  });
}

/** Begins an attempt, or goes on with what was stored of it. */
export function beginAttempt(entry: Entry, stored?: Lasting | Answers): void {
  usePlayer.setState({ ...IDLE, ...stored, entry });
}

/** Ends the attempt, and the exam if there is one. */
export function endAttempt(): void {
  usePlayer.setState({ ...IDLE, exam: undefined });
}

const HOME_KEY = 'kubarium.lessonHome.1';

/** Records where the visitor returns to. It is also stored apart from the lesson, for a reload on the way in or out. */
export function rememberHome(home: Home): void {
  usePlayer.setState({ home });
  const visit = visitId();
  if (visit) storage.write(HOME_KEY, JSON.stringify({ visit, home }));
}

function storedHome(): Home | undefined {
  const stored = storage.readJson(HOME_KEY) as { visit?: string; home?: Home } | null | undefined;
  return stored?.visit === visitId() ? stored?.home : undefined;
}

/** Returns where the visitor returns to, also if an earlier page has recorded it. */
export function recallHome(): Home {
  const { home } = usePlayer.getState();
  if (home === DEFAULT_HOME) usePlayer.setState({ home: storedHome() ?? home });
  return usePlayer.getState().home;
}

/** Stores that this tab's visit has left its lesson. */
export function saveLeft(): void {
  lastSaved = undefined;
  write(visitId() ?? '');
  // Another tab may have stored its own since.
  rememberHome(recallHome());
}

/** Returns the state of the lesson whose cluster or files were restored. Of one that was left, only the way home is stored. */
export function storedLesson(): OpenItem['lesson'] {
  const saved = readSaved();
  if (saved) return saved.lasting.exam ? 'exam' : 'lesson';
  return storedHome() ? 'left' : 'lesson';
}

/** Records the screen that the visitor returns to. */
export function rememberScreen(ownScreen: Partial<Screen>): void {
  usePlayer.setState({ ownScreen });
}

/** Records the editor's files that belong to the lesson. */
export function setLessonFiles(opened: Lasting['opened']): void {
  usePlayer.setState({ opened });
}

/** Shows the state of a task. The solution of another task is dropped. */
export function showStatus(status: TaskStatus): void {
  usePlayer.setState((p) =>
    status.index === p.status?.index
      ? { status, ...(status.hasChanged !== false && { undoReset: undefined }) }
      : {
          status,
          outcome: undefined,
          hiddenChange: undefined,
          solving: false,
          undoReset: undefined,
        },
  );
}

/** Shows why the cluster could not be prepared. */
export function showLessonError(error: string): void {
  usePlayer.setState({ error });
}

/** Shows what is wrong with the first files of a writing lesson, or ends that. */
export function showStartFailure(startFailure: StartFailure | undefined): void {
  usePlayer.setState({ startFailure });
}

/** Names the command of a check that does not end; '' once it has. */
export function showEndless(endless: string): void {
  usePlayer.setState({ endless });
}

/** Records that the exam's task from this lesson is passed. */
export function passExamTask(exam: ExamResult, lesson: string): void {
  const tasks = exam.tasks.map((t) => (t.lesson === lesson ? { ...t, passed: true } : t));
  usePlayer.setState({ exam: { ...exam, tasks } });
}

/** Records the chosen option of a task's question. */
export function recordGuess(index: number, value: string): void {
  usePlayer.setState((p) => ({
    guesses: { ...p.guesses, [index]: value },
    firstGuesses: { [index]: value, ...p.firstGuesses },
  }));
}

/** Shows one more hint of a task. */
export function showNextHint(index: number): void {
  usePlayer.setState(({ hints }) => ({ hints: { ...hints, [index]: (hints[index] ?? 0) + 1 } }));
}

/** Offers the way back from a reset. */
export function offerUndoReset(undoReset: () => Promise<void>): void {
  usePlayer.setState({ undoReset });
}

/** Records that a task's solution was shown or run. */
export function recordHelp(index: number): void {
  usePlayer.setState((p) => ({ helped: [...p.helped, index] }));
}

/** Records that the visitor has asked for a task's causes. */
export function recordReveal(index: number): void {
  usePlayer.setState((p) => ({ revealed: [...p.revealed, index] }));
}

/** Shows that the solution runs. */
export function beginSolving(): void {
  usePlayer.setState({ solving: true, outcome: undefined });
}

/** Offers a link to the lines that the solution has changed. */
export function offerChange(file: EditorFile, lines: readonly number[]): void {
  usePlayer.setState({ hiddenChange: { file, lines } });
}

/** Shows that the solution has ended, and what it printed. */
export function endSolving(outcome: Outcome | undefined): void {
  usePlayer.setState({ solving: false, outcome });
}

/** Shows whether the clock is hurried to the end of the task. */
export function setForwarding(forwarding: boolean): void {
  usePlayer.setState({ forwarding });
}
