import { create } from 'zustand';
import type { OutlineEntry } from '../../../../lessons/lecture/outline.ts';
import { lectureOutline } from '../../../../lessons/lecture/outline.ts';
import { queryParameters, STEP_NAMES } from '../../../base/link/address.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { followLink } from '../../../panels/keep/tab.ts';
import { choosePace } from '../../../base/session/choosePace.ts';
import { director } from '../../../base/stores/Director.ts';
import { discardFile, openFile, useEditor } from '../../../base/stores/editorStore.ts';
import { setLectureMode, useLectureMode } from '../../../base/stores/lectureMode.ts';
import { useLessonOpen } from '../../../base/stores/lessonStore.ts';
import { setTrafficTab } from '../../../base/stores/trafficTab.ts';
import { beginTyping } from '../../../base/stores/panelPlaces.ts';
import { setDockOpen, setPresenting, showView, useView } from '../../../base/stores/viewStore.ts';
import type { Moment } from './lectureCluster.ts';
import { leaveLectureCluster, rehearseChapter, seekTo } from './lectureCluster.ts';
import type { LectureEntry } from './lectureList.ts';
import { DRAFT_LECTURE } from './lectureList.ts';
import type { Move, Place, Shown } from './Walk.ts';
import { Walk } from './Walk.ts';

/** The lecture that is open. */
export interface OpenLecture {
  readonly entry: LectureEntry;
  readonly outline: readonly OutlineEntry[];
  /** Is undefined until the first slide is known. */
  readonly shown: Shown<Moment> | undefined;
  /** The cluster is not yet that of the last press; while `rehearsing`, not even that of its chapter. */
  readonly busy: boolean;
  readonly rehearsing: boolean;
  /** Why the cluster could not be opened, or ''. */
  readonly error: string;
}

export const useOpenLecture = create<OpenLecture | undefined>(() => undefined);

let current: { readonly walk: Walk<Moment>; readonly abort: AbortController } | undefined;

/** Lectures are opened and left one after the other. */
let switching: Promise<unknown> = Promise.resolve();

/** The seek with which live use began. */
let branching: Promise<unknown> | undefined;

/** The step's file, while it is in the editor for live use. */
let lent: { readonly id: number; readonly text: string } | undefined;

function inTurn(work: () => Promise<unknown>): Promise<unknown> {
  return (switching = switching.then(work).catch(reportFailure));
}

/** Returns the page's address with a lecture and its step, or with none. */
export function lectureAddress(parameters: Readonly<Record<string, string>>): string {
  const query = queryParameters(window.location.search);
  for (const name of ['lecture', 'step', 'lesson', 'course', 'exam', ...STEP_NAMES])
    query.delete(name);
  for (const [name, value] of Object.entries(parameters)) query.set(name, value);
  const url = new URL(window.location.pathname, window.location.href);
  url.search = String(query).replace(/%(2F|3A)/g, (escape) => decodeURIComponent(escape));
  return url.href;
}

function setAddress(parameters: Readonly<Record<string, string>>): void {
  const address = lectureAddress(parameters);
  try {
    if (address !== window.location.href) window.history.replaceState(null, '', address);
  } catch {
    // Safari refuses more than 100 changes in ten seconds; the next slide writes it again.
    return;
  }
  followLink();
}

function takeBackFile(): void {
  const { files } = useEditor.getState();
  if (lent && files.some((f) => f.id === lent!.id && f.text === lent!.text)) discardFile(lent.id);
  lent = undefined;
}

/** Gives the window to the script. Views that send requests or have the caption are closed first. */
function enterScript(): void {
  setTrafficTab('path');
  setPresenting(false);
  showView('cluster');
  director.scenes.close();
  takeBackFile();
  setLectureMode('script');
}

function createWalk({ entry, outline }: OpenLecture, signal: AbortSignal): Walk<Moment> {
  const update = (change: Partial<OpenLecture>): void => {
    if (!signal.aborted) useOpenLecture.setState((open) => ({ ...open!, ...change }), true);
  };
  const earlier = switching;
  return new Walk(outline, {
    async rehearse(chapter) {
      update({ rehearsing: true });
      await Promise.all([earlier, branching]);
      if (useLessonOpen.getState()) await (await import('../player.ts')).leaveLesson();
      return rehearseChapter(entry.lecture, chapter, signal);
    },
    async seek(at) {
      const moment = await seekTo(at, signal);
      update({ rehearsing: false });
      return moment;
    },
    show(shown) {
      if (signal.aborted) return;
      update({ shown, error: '' });
      const { id } = outline[shown.step]!.step;
      setAddress({ lecture: entry.name, step: shown.slide > 0 ? `${id}.${shown.slide + 1}` : id });
    },
    setBusy: (busy) => update({ busy }),
  });
}

/** Ends the open walk. Its cluster stays. */
function endWalk(): void {
  const ended = current;
  current = undefined;
  ended?.abort.abort();
  if (ended) void inTurn(() => ended.walk.settled());
}

/** Opens a lecture at a place. The visitor's cluster waits in its own profile. */
export function openLecture(entry: LectureEntry, place: Place = { step: 0, slide: 0 }): void {
  endWalk();
  const outline = lectureOutline(entry.lecture);
  const open = { entry, outline, shown: undefined, busy: true, rehearsing: true, error: '' };
  const abort = new AbortController();
  useOpenLecture.setState(open, true);
  current = { walk: createWalk(open, abort.signal), abort };
  enterScript();
  moveLecture(place);
}

/** Shows another slide. */
export function moveLecture(move: Move): void {
  const walking = current;
  walking?.walk.move(move).catch((error: Error) => {
    if (walking !== current) return;
    walking.walk.forgetCluster();
    useOpenLecture.setState((open) => ({ ...open!, error: error.message }), true);
  });
}

/** Shows the first slide of a chapter. */
export function moveToChapter(chapter: number): void {
  const step = useOpenLecture.getState()!.outline.findIndex((e) => e.chapter === chapter);
  moveLecture({ step, slide: 0 });
}

/** Shows the whole page with the cluster and the file of the current slide, and starts its clock. */
export async function goLive(): Promise<void> {
  const walk = current?.walk;
  await walk?.settled();
  const { shown, outline = [], error } = useOpenLecture.getState() ?? {};
  if (!walk || walk !== current?.walk || !shown || useLectureMode.getState() !== 'script') return;
  const { step } = outline[shown.step]!;
  const { at, file } = shown.slides[shown.slide]!;
  if (file !== undefined && 'view' in step) lendFile(step.file!, file);
  if ('view' in step && step.view === 'application') showView('application');
  if (step.kind === 'scene' && step.scene === 'request') showView('traffic');
  walk.forgetCluster();
  beginTyping();
  setLectureMode('live');
  if (error !== '') return;
  // Without a branch, the clock would repeat the rest of the chapter.
  branching = seekTo(at, current.abort.signal, true).catch(reportFailure);
  await branching;
  if (walk !== current?.walk || useLectureMode.getState() !== 'live') return;
  choosePace('story');
  director.play();
}

function lendFile(name: string, text: string): void {
  const before = useEditor.getState().files.length;
  openFile(name, text);
  const { files, active } = useEditor.getState();
  if (files.length > before) lent = { id: active, text };
}

/** Returns from live use to the slide that was left, with its cluster as the script has it. */
export function returnToScript(): void {
  if (!current) return;
  enterScript();
  moveLecture(current.walk.place);
}

/** Ends the lecture and returns to the visitor's own cluster. */
export function leaveLecture(): Promise<unknown> {
  const isDraft = useOpenLecture.getState()?.entry.name === DRAFT_LECTURE;
  endWalk();
  setAddress({});
  if (document.fullscreenElement) void document.exitFullscreen();
  return inTurn(async () => {
    await branching;
    if (current) return;
    takeBackFile();
    await leaveLectureCluster().finally(() => {
      if (current) return;
      if (useView.getState().job === 'type') setDockOpen(false);
      setLectureMode('off');
      useOpenLecture.setState(undefined, true);
    });
    if (isDraft && !current) (await import('../editor/draft.ts')).editLesson();
  });
}
