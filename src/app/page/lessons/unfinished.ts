import type { Attempt } from '../../../course/lessons/Attempt.ts';
import type { TaskRecord } from '../../../course/lessons/TaskRecord.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import { hasText, referenceFiles } from '../../../course/lessons/project.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { storage } from '../../base/kit/storage.ts';
import { activateFile, writeFile } from '../../base/stores/editorStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import {
  noteClusterWork,
  scripted,
  setWork,
  useWork,
  workIn,
} from '../../base/stores/workStore.ts';
import type { FilesRow } from '../../panels/keep/PageStore.ts';
import { trashOutdatedCopy } from '../../panels/keep/setAside.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { taskKeys } from '../curriculum/catalogue.ts';
import type { OfLearner } from '../curriculum/progress.ts';
import { isOfCurrentLearner, UNFINISHED_KEY, useProgress } from '../curriculum/progress.ts';
import { dropBlankFile } from './ownFiles.ts';
import type { Answers, Lasting } from './playerStore.ts';
import {
  answersIn,
  markOutdated,
  savedLessons,
  setLessonFiles,
  usePlayer,
  visitId,
} from './playerStore.ts';

// A browser can close without warning, so an attempt is listed from the learner's first change on.

/** The attempt at a lesson in which the learner last worked. */
export interface Unfinished extends Pick<Entry, 'course' | 'source'>, OfLearner {
  /** The entry of the saved work that has its cluster and files: its visit, or a copy once it is left. */
  readonly copy: string;
  readonly records: readonly TaskRecord[];
  readonly answers: Answers;
  readonly opened: Lasting['opened'];
  /** The entry of the saved work from which it was continued, and when. */
  readonly from?: { readonly copy: string; readonly at: number } | undefined;
}

/** The work of older ones is still in the list of saved work. */
const LESSONS_MAX = 12;

/** Release 1.3 kept the earlier copy listed while a visit continued it. */
function withLatestWork({
  continuedIn,
  ...left
}: Unfinished & { continuedIn?: string }): Unfinished {
  const later = continuedIn && savedLessons().find(({ visit }) => visit === continuedIn);
  if (!later || later.source !== left.source || later.records.length === 0) return left;
  return { ...left, ...attemptIn(later.lasting), records: later.records, copy: later.visit };
}

function readAll(): readonly Unfinished[] {
  const stored = storage.readJson(UNFINISHED_KEY);
  return (Array.isArray(stored) ? stored : [])
    .filter(
      (each) =>
        typeof each?.source === 'string' &&
        Array.isArray(each.records) &&
        Array.isArray(each.opened),
    )
    .map(withLatestWork);
}

function writeAll(all: readonly Unfinished[]): void {
  const text = JSON.stringify(all.slice(0, LESSONS_MAX));
  if (text !== (storage.read(UNFINISHED_KEY) ?? '[]')) storage.write(UNFINISHED_KEY, text);
}

/** Every key that is typed in a lesson's file leads here, so each text is parsed once. */
const lessons = new Map<string, Lesson | undefined>();

function lessonIn(source: string): Lesson | undefined {
  if (!lessons.has(source)) {
    const read = readLesson(source);
    lessons.set(source, 'value' in read ? read.value : undefined);
  }
  return lessons.get(source);
}

/** Returns what the cluster and the records of the first tasks depend on. */
function setupOf({ id, project, start, files, tasks }: Lesson, begun: number): string {
  const applied = start.steps.map(({ apply = '' }) => files[apply]);
  const recorded = tasks
    .slice(0, begun)
    .map((task) => [task.id, task.let, task.check.map(({ same }) => same !== undefined)]);
  return JSON.stringify([id, project, start, applied, recorded]);
}

/** Returns how many tasks that write no file were later put in front of a writing lesson. */
function addedInFront(earlier: Lesson, { project, tasks }: Lesson): number {
  const count = tasks.findIndex(({ id }) => id === earlier.tasks[0]!.id);
  const keepsFiles = tasks.slice(0, count).every(({ files, writes }) => !files && !writes);
  return project && count > 0 && keepsFiles ? count : 0;
}

/** An attempt outlasts a correction of its lesson's wording or later tasks. */
function isOf({ course, source, lesson }: Entry, left: Unfinished): boolean {
  if (left.course !== course || !isOfCurrentLearner(left)) return false;
  if (left.source === source) return true;
  const earlier = left.source.includes(lesson.id) && lessonIn(left.source);
  if (!earlier) return false;
  // In the first task of a new project, the cluster has only what the learner has written.
  const isAllOwn =
    lesson.project &&
    !hasText(referenceFiles(lesson, 0)) &&
    left.records.every(({ index, done, before }) => index === 0 && !done && !before);
  const begun = isAllOwn ? 0 : left.records.length;
  const tasks = lesson.tasks.slice(addedInFront(earlier, lesson));
  return setupOf(earlier, begun) === setupOf({ ...lesson, tasks }, begun);
}

/** Returns an attempt with the indexes that its tasks have in a later version of its lesson. */
function renumbered(left: Unfinished, lesson: Lesson): Unfinished {
  const added = addedInFront(lessonIn(left.source) ?? lesson, lesson);
  if (added === 0) return left;
  const moved = <T>(byIndex: Readonly<Record<number, T>> = {}) =>
    Object.fromEntries(Object.entries(byIndex).map(([n, value]) => [Number(n) + added, value]));
  const { guesses, firstGuesses, helped, revealed, hints } = left.answers;
  return {
    ...left,
    records: left.records.map(({ index, stages, ...record }) => ({
      ...record,
      index: index + added,
      stages: stages && [...Array.from({ length: added }, () => stages[0]!), ...stages],
    })),
    answers: {
      guesses: moved(guesses),
      firstGuesses: moved(firstGuesses),
      hints: moved(hints),
      helped: helped.map((index) => index + added),
      revealed: revealed.map((index) => index + added),
    },
  };
}

function attemptIn(lasting: Lasting) {
  return { opened: lasting.opened, answers: answersIn(lasting) };
}

/** Release 1.3 listed only the lessons that were left within the page. */
function closedWithBrowser(entry: Entry): readonly Unfinished[] {
  const { done } = useProgress.getState();
  const keys = taskKeys(entry);
  const reached = keys.findIndex((key) => !done.includes(key));
  // In that release, Clear left the attempts of the previous learner behind.
  const isOwn = (record: TaskRecord): boolean => !record.done || done.includes(keys[record.index]!);
  return savedLessons()
    .filter(
      ({ visit, lasting, records }) => visit !== visitId() && !lasting.exam && records.every(isOwn),
    )
    .filter(({ records }) => reached >= 0 && records.length >= Math.max(1, reached))
    .map((saved) => ({ ...saved, ...attemptIn(saved.lasting), copy: saved.visit }));
}

/** Returns the attempt with which a lesson can go on. */
export function findUnfinished(entry: Entry): Unfinished | undefined {
  const left = [...readAll(), ...closedWithBrowser(entry)].find((each) => isOf(entry, each));
  return left && renumbered(left, entry.lesson);
}

const isHere = ({ copy }: Unfinished): boolean => copy === visitId();

function trashEarlier({ from }: Unfinished, later: string): void {
  if (from) trashOutdatedCopy(from.copy, from.at, later).catch(() => undefined);
}

/** Keeps the open attempt listed. Only a change by the learner lets it replace another at the same lesson. */
export function noteAttempt({ records, lesson }: Attempt, hasChanged = false): void {
  const player = usePlayer.getState();
  const { entry, exam } = player;
  const copy = visitId();
  if (!entry || !copy || exam || records.length === 0) return;
  const title = plainTitle(lesson.title);
  if (useWork.getState().lesson !== title) setWork({ lesson: title });
  const all = readAll();
  const listed = all.find(isHere);
  const others = all.filter((left) => left !== listed && !isOf(entry, left));
  if (records.some(({ index, done }) => done && index === lesson.tasks.length - 1)) {
    if (listed) trashEarlier(listed, copy);
    writeAll(others);
  } else if (listed || hasChanged || (workIn(LESSON_PROFILE) && others.length === all.length)) {
    const { course, source } = entry;
    writeAll([{ ...listed, course, source, copy, records, ...attemptIn(player) }, ...others]);
  }
}

/** Records that this visit's attempt has moved to a copy, or that nothing of it was kept. */
export function noteLeft(copy: string | undefined): void {
  const all = readAll();
  const left = all.find(isHere);
  if (!left) return;
  if (copy) trashEarlier(left, copy);
  const others = all.filter((other) => other !== left);
  writeAll(copy ? [{ ...left, copy, from: undefined }, ...others] : others);
}

/** Lets a lesson begin on a clean cluster the next time. */
export function forgetUnfinished(entry: Entry): void {
  writeAll(readAll().filter((left) => !isOf(entry, left)));
}

/** Keeps the attempts with a course that now has another key. */
export function moveUnfinished(from: string, course: string): void {
  writeAll(readAll().map((left) => (left.course === from ? { ...left, course } : left)));
}

/** Writes an attempt's files over those that its task has opened, and counts it as the user's work again. */
export function takeWorkBack(left: Unfinished, { files, active }: FilesRow): void {
  const { copy, opened } = left;
  for (const file of files) {
    const id = scripted(() => writeFile(file.name, file.text, file.content));
    // Its first text tells whether the user has changed it.
    const first = opened.find((each) => each.id === file.id) ?? { text: '' };
    const others = usePlayer.getState().opened.filter((each) => each.id !== id);
    setLessonFiles([...others, { ...first, id }]);
    if (file.id === active) activateFile(id);
  }
  dropBlankFile();
  noteClusterWork(LESSON_PROFILE);
  trashEarlier(left, copy);
  markOutdated(copy);
  const from = { copy, at: Date.now() };
  writeAll(readAll().map((each) => (isHere(each) ? { ...each, from } : each)));
}
