import i18next from 'i18next';
import { flushSync } from 'react-dom';
import { create } from 'zustand';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { beginLiveUse } from '../../base/stores/lectureStore.ts';
import { isOpen, send } from '../../base/item/itemStore.ts';
import { isDrawn } from '../../base/kit/drawn.ts';
import { setPresenting } from '../../base/stores/viewStore.ts';
import { setFullScreen } from '../presenter/fullScreen.ts';
import { closeArticle, setRehearsed, useArticle, useRehearsed } from './articleStore.ts';
import { readClassName } from './class/className.ts';
import type { Deck } from './Deck.ts';
import { needsCluster, SLIDE } from './Deck.ts';
import type { Moment } from './lectureCluster.ts';
import { branchAt, leaveLectureCluster, repeatRun, showMoment } from './lectureCluster.ts';
import { fragmentOf, isPrivate, lectureAddress, setAddress, writeSlideUrl } from './lectureLink.ts';
import { lendFile, takeBack } from './lendFile.ts';
import type { NamedLecture } from './NamedLecture.ts';
import { DRAFT_LECTURE } from './NamedLecture.ts';
import {
  type LiveUse,
  readLiveFile,
  rememberView,
  screenOfStep,
  showLiveScreen,
  showRequestOf,
  suspendDemo,
} from './liveView.ts';
import type { Photo } from './photograph.tsx';
import { copyOf, photograph, photographSlides, settle } from './photograph.tsx';
import { prepareAhead } from './prepareAhead.ts';
import { readAhead } from './readAhead.ts';
import type { SlowCommand } from './Rehearsal.ts';
import { Rehearsals } from './Rehearsals.ts';
import type { Move, Place, Shown } from './Walk.ts';
import { Walk } from './Walk.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { loadDrawing, showSlides } from './showSlides.ts';
import { readsPageCluster } from './slideFacts.ts';

/** The lecture that is open. */
export interface OpenLecture extends Deck {
  readonly entry: NamedLecture;
  /** When it was opened, by the page's clock. */
  readonly began: number;
  /** Is undefined until the first slide is known. */
  readonly shown: Shown<Moment> | undefined;
  /** The cluster is not yet that of the last press. */
  readonly busy: boolean;
  /** The photograph that stands in for a picture whose cluster has a live demo. */
  readonly cover?: Element | undefined;
  /** The number of presses so far. */
  readonly presses: number;
  /** The time of the last press, until its slide is shown. */
  readonly awaitedSince?: number | undefined;
  readonly slow: SlowCommand | undefined;
  /** The handout is shown in place of the slides. */
  readonly handout: boolean;
  /** The lecture exists only in this browser, and does not fit into a link. */
  readonly isTooLarge?: boolean;
  /** Why the cluster could not be opened, or ''. */
  readonly error: string;
}

export const useOpenLecture = create<OpenLecture | undefined>(() => undefined);

interface Playing {
  readonly walk: Walk<Moment>;
  readonly rehearsals: Rehearsals;
  readonly abort: AbortController;
}

/** A press forwards after this long a wait asks for the same slide again, and not for the one after it, ms. */
const REPEAT_MS = 2000;

let current: Playing | undefined;

/** Ends the work that nobody is waiting for: the preparation of other slides, and the next one's photograph. */
let background = new AbortController();

/** The slide on screen, and the size at which it is laid out. */
let stage: { readonly element: Element | null; readonly size: Size } = {
  element: null,
  size: SLIDE,
};

/** The photographs of the open lecture's slides that need the cluster, by language, size and place. */
const photos = new Map<string, Element>();
const keyOf = ({ step, slide }: Place, { width, height }: Size): string =>
  `${i18next.language} ${width}x${height} ${step}.${slide}`;

/** Lectures are opened and left one after the other. */
let switching: Promise<unknown> = Promise.resolve();

/** The seek with which live use began, or the run for the handout. */
let branching: Promise<unknown> | undefined;

/** Restores the view that the user had before the lecture. */
let restoreView: (() => void) | undefined;

/** Continues the live demo that was left for its slide. */
let resumeDemo: (() => void) | undefined;

/** Counts the calls of `goLive`. Two that both tried again would keep interrupting each other. */
let liveCalls = 0;

function update(change: Partial<OpenLecture>): void {
  useOpenLecture.setState((open) => ({ ...open!, ...change }), true);
}

function inTurn(work: () => Promise<unknown>): Promise<unknown> {
  return (switching = switching.then(work).catch(reportFailure));
}

/** Gives the window to the script. Views that send requests or have the caption are closed first. */
function enterScript(): void {
  restoreView ??= rememberView();
  setPresenting(false);
  navigate({ view: 'cluster', tab: 'path' });
  director.scenes.close();
  void send({ type: 'lectureOpened' });
}

async function leaveLesson(): Promise<void> {
  await (await import('../lessons/player.ts')).leaveLesson();
}

function createWalk(open: OpenLecture, rehearsals: Rehearsals, signal: AbortSignal): Walk<Moment> {
  const { entry, outline } = open;
  const change = (next: Partial<OpenLecture>): void => void (signal.aborted || update(next));
  const earlier = switching;
  if (isPrivate(entry))
    void fragmentOf(entry).then((fragment) => change({ isTooLarge: fragment === undefined }));
  const seek = async (step: OutlineEntry, at?: number): Promise<Moment> => {
    void loadDrawing(step.step);
    await Promise.all([earlier, branching]);
    if (at === undefined) return showMoment(rehearsals, step, at, signal);
    return showSlides({ outline, rehearsals, signal }, step, at);
  };
  return new Walk(outline, {
    async enter(step) {
      takeBack();
      change({ cover: undefined });
      // The step's code downloads meanwhile. The walk's next turn reports a failure.
      if ('do' in step.step) rehearsals.approach(step, false).catch(() => undefined);
      await seek(step);
    },
    slidesOf: (step) => rehearsals.stepOf(step)?.slides,
    approach: (step) => rehearsals.approach(step, true),
    seek,
    show(shown) {
      if (signal.aborted) return;
      update({ shown, error: '', awaitedSince: undefined });
      // An article's URL names its passage, whose picture can be that of another step.
      if (!isOpen('articleOnScreen'))
        void writeSlideUrl(entry, outline[shown.step]!.step.id, shown.slide, signal);
    },
    setBusy: (busy) => change({ busy }),
  });
}

/** Ends the open walk. Its cluster stays. */
function endWalk(): void {
  const ended = current;
  current = undefined;
  background.abort();
  ended?.abort.abort();
  ended?.rehearsals.close();
  if (ended) void inTurn(() => ended.walk.settled());
}

/** Opens a lecture at a place. The visitor's cluster waits in its own profile. */
export function openLecture(entry: NamedLecture, place: Place = { step: 0, slide: 0 }): void {
  endWalk();
  if (isOpen('lesson')) void inTurn(leaveLesson);
  photos.clear();
  if (useArticle.getState()?.entry !== entry) closeArticle();
  // An article keeps its captions while it is tried again.
  setRehearsed(new Map(useOpenLecture.getState()?.entry === entry ? useRehearsed.getState() : []));
  const { lecture } = entry;
  const outline = lectureOutline(lecture);
  const state = { shown: undefined, busy: true, slow: undefined, handout: false, error: '' };
  const open = { entry, lecture, outline, began: pageClock.now(), presses: 0, ...state };
  const abort = new AbortController();
  useOpenLecture.setState(open, true);
  const rehearsals = new Rehearsals(lecture, (slow) => abort.signal.aborted || update({ slow }));
  rehearsals.onStep = (id, slides) =>
    setRehearsed(new Map(useRehearsed.getState()).set(id, slides));
  current = { walk: createWalk(open, rehearsals, abort.signal), rehearsals, abort };
  enterScript();
  moveLecture(place);
}

/** Photographs the slide on screen, so that its picture stays while the cluster is elsewhere. */
function keepPhoto(): void {
  const { shown, busy, outline, error } = useOpenLecture.getState()!;
  const { element, size } = stage;
  // A live slide stays drawn for a moment after its demo has ended.
  if (current?.walk.hasDemo || document.querySelector('.live-slide')) return;
  if (!shown || busy || !element?.isConnected || !needsCluster(outline[shown.step]!.step)) return;
  if (error === '' && isDrawn(element)) photos.set(keyOf(shown, size), copyOf(element));
}

/** Sets the walk in motion. Resolves to false if it has failed, which the slide then reports. */
async function follow(
  playing: Playing,
  start: (walk: Walk<Moment>) => Promise<void>,
): Promise<boolean> {
  keepPhoto();
  try {
    await start(playing.walk);
    return true;
  } catch (error) {
    // A worker that was restarted has lost the hidden clusters.
    playing.rehearsals.clear();
    if (playing === current) update({ error: (error as Error).message });
    return false;
  }
}

/** Resolves when the slide on screen is completely drawn. */
async function slideDrawn(signal: AbortSignal): Promise<void> {
  await slideReached();
  if (stage.element?.isConnected && !signal.aborted) await settle(stage.element, signal);
}

/** A picture that reads the page's cluster would show the demo. Without a photograph, the demo ends. */
function coverDemo({ walk }: Playing, open: OpenLecture): void {
  if (!walk.hasDemo || !readsPageCluster(open.outline[walk.place.step]!.step)) return;
  const cover = isOpen('articleOnScreen') ? undefined : (open.cover ?? photoOf(walk.place));
  if (cover) update({ cover });
  else walk.forgetCluster();
}

/** Shows another slide, and then prepares the others. */
export function moveLecture(move: Move): void {
  const [playing, open] = [current, useOpenLecture.getState()];
  if (!playing || !open || open.handout) return;
  const now = pageClock.now();
  if (move === 1 && open.busy && open.shown && now - (open.awaitedSince ?? now) > REPEAT_MS) return;
  background.abort();
  const { signal } = (background = new AbortController());
  coverDemo(playing, open);
  update({ presses: open.presses + 1, awaitedSince: now });
  void follow(playing, (walk) => walk.move(move)).then(async (hasArrived) => {
    await slideDrawn(signal);
    void loadDrawing(open.outline[playing.walk.place.step + 1]?.step);
    if (hasArrived && isOpen('articleOnScreen')) await readAhead(playing, open.outline, signal);
    if (hasArrived)
      await prepareAhead(playing.rehearsals, open.outline, playing.walk.place.step, signal);
  });
}

/** Resolves when the cluster is that of the last press. */
export async function slideReached(): Promise<void> {
  await current?.walk.settled();
}

/** Shows the first slide of a chapter. */
export function moveToChapter(section: number): void {
  const step = useOpenLecture.getState()!.outline.findIndex((e) => e.section === section);
  moveLecture({ step, slide: 0 });
}

/** Returns the run of the experiment on screen, whose cluster is not the chapter's. */
async function runOnSlide(playing: Playing) {
  const open = useOpenLecture.getState();
  if (playing !== current || !open?.shown) return undefined;
  const { lecture, outline, shown, presses } = open;
  const { step } = outline[shown.step]!;
  if (step.kind !== 'experiment') return undefined;
  const { isBefore = false } = shown.slides[shown.slide]!;
  update({ busy: true, awaitedSince: pageClock.now() });
  const run = await fetchClicked(async () =>
    (await import('./experimentRun.ts')).experimentRun(step, lecture.files, isBefore),
  );
  if (playing === current && useOpenLecture.getState()!.presses === presses)
    update({ busy: false, awaitedSince: undefined });
  return run;
}

/** Returns whether the slide on screen has a live demo, which going live continues. */
export const hasDemo = (): boolean => current?.walk.hasDemo === true;

/** Opens the cluster and the file of the current slide for live use, and starts its clock unless `paused`. */
export async function goLive(use: LiveUse = {}): Promise<void> {
  const { paused, onSlide = false, startsBefore, onReady } = use;
  const playing = current;
  if (!playing || useOpenLecture.getState()!.handout || !isOpen('lectureOnScreen')) return;
  const { walk, rehearsals } = playing;
  background.abort();
  if (walk.hasDemo) {
    flushSync(() => beginLiveUse({ isOnScreen: onSlide }));
    return resumeDemo?.();
  }
  const { presses } = useOpenLecture.getState()!;
  const { place } = walk;
  const call = ++liveCalls;
  /** An article's picture asks for its slide when its code arrives, which can be after this press. */
  const retry = async (): Promise<void> => {
    const hasStayed = walk.place.step === place.step && walk.place.slide === place.slide;
    const isLast = playing === current && call === liveCalls;
    if (isLast && hasStayed && isOpen('articleOnScreen')) await goLive(use);
  };
  await follow(playing, () => walk.openCluster());
  const run = await runOnSlide(playing);
  await rehearsals.idle();
  const open = useOpenLecture.getState();
  if (open?.presses !== presses) return retry();
  if (!open.shown || open.handout) return;
  const { lecture, outline, shown, error } = open;
  const { name, text } = await readLiveFile(lecture, outline[shown.step]!, run);
  const slide = shown.slides[shown.slide]!;
  const { step = outline[shown.step]!.step } = slide;
  const screen = await fetchClicked(() => screenOfStep(step, slide.vars, run));
  if (!screen) return;
  if (open !== useOpenLecture.getState()) return retry();
  if (!isOpen('lectureOnScreen')) return;
  // The user may have left the lecture while its slide was being prepared.
  if (walk !== current?.walk) return;
  const { scene, at: end } = slide;
  const isRead = isOpen('articleOnScreen');
  const before = startsBefore?.(slide) ? slide.previousAt : undefined;
  // A reader repeats the step's command, so the rest of the step must have run.
  const beat = isRead ? undefined : scene?.beats[scene.beat]!.at;
  const at = run?.moment.input.until.at ?? before ?? beat ?? end;
  if (name && text) lendFile(name, text);
  walk.forgetCluster();
  // The slide's race gives the visitor's number back as it closes.
  flushSync(() => beginLiveUse({ isOnScreen: onSlide && error === '', at }));
  showLiveScreen(screen, isRead);
  if (error !== '') return;
  // Without a branch, the clock would repeat the rest of the step.
  branching = (run ? repeatRun(run.moment) : branchAt(at, current.abort.signal)).catch(
    reportFailure,
  );
  await branching;
  if (walk !== current?.walk || !isOpen('liveUse')) return;
  walk.keepDemo();
  // The subject of an experiment exists only now.
  if (run) navigate(screen);
  if (before === undefined) showRequestOf(slide);
  // Scenes play only at Story pace.
  choosePace(onSlide || (isRead && !scene) ? 1 : 'story');
  if (!paused) director.play();
  await onReady?.(slide);
}

/** Returns from live use to the slide that was left, where the demo waits until the slide changes. */
export function returnToScript(): void {
  if (!current) return;
  resumeDemo = suspendDemo();
  if (readCluster().crash !== '') current.walk.forgetCluster();
  enterScript();
  moveLecture(current.walk.place);
}

/** Sets the element of the slide on screen, and the size at which it is laid out. */
export function setStage(element: Element | null, size: Size): void {
  stage = { element, size };
}

/** Returns the photograph of a slide that needs the cluster, if it has been drawn before. */
export function photoOf(place: Place, size = stage.size): Element | undefined {
  return photos.get(keyOf(place, size));
}

/** Returns a photograph of the slide after the one on screen, unless a press comes first. */
export async function photographNext(place: Place): Promise<Element | undefined> {
  const [playing, open, { signal }] = [current, useOpenLecture.getState(), background];
  if (!playing || !open) return undefined;
  const { walk, rehearsals } = playing;
  if (walk.place.step !== place.step || walk.place.slide !== place.slide) return undefined;
  const isLast = !walk.slidesOf(place.step)?.[place.slide + 1];
  const next = isLast ? { step: place.step + 1, slide: 0 } : { ...place, slide: place.slide + 1 };
  const entry = open.outline[next.step];
  if (!entry) return undefined;
  await prepareAhead(rehearsals, [entry], 0, signal);
  const slides = walk.slidesOf(next.step);
  if (!slides) return undefined;
  const draw = (view?: Moment) => photograph({ ...open, shown: { ...next, slides, view } }, signal);
  if (!needsCluster(entry.step)) return draw();
  // The slide on screen needs its own photograph while the cluster is away.
  if (!photoOf(place)) await slideDrawn(signal);
  const visit = async (view: Moment): Promise<void> => {
    const photo = await draw(view);
    if (!signal.aborted) photos.set(keyOf(next, SLIDE), photo);
  };
  if (!signal.aborted && !photoOf(next, SLIDE))
    await follow(playing, () => walk.detour({ ...next, visit }));
  return photoOf(next, SLIDE);
}

/** Shows the handout in place of the slides. */
export function openHandout(): void {
  if (!current || !isOpen('lectureOnScreen')) return;
  background.abort();
  update({ handout: true });
}

/** Opens the handout of a lecture. */
export function printLecture(entry: NamedLecture): void {
  openLecture(entry);
  openHandout();
}

/** Returns from the handout to the slide that was left. */
export function closeHandout(): void {
  update({ handout: false });
  if (!current) return;
  current.walk.forgetCluster();
  moveLecture(current.walk.place);
}

/** Hands over a photograph of each slide of a lecture, or of one chapter. */
async function photographAll(
  deck: Deck,
  rehearsals: Rehearsals,
  { signal, onPhoto }: Listener,
  chapter?: number,
): Promise<void> {
  try {
    if (isOpen('lesson')) await leaveLesson();
    for await (const photo of photographSlides(deck, rehearsals, signal, chapter)) {
      onPhoto(photo);
      // In a hidden window the next slide would not be laid out.
      if (document.hidden) await new Promise(requestAnimationFrame);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/** What gets the photographs of a run, until it aborts. */
interface Listener {
  readonly signal: AbortSignal;
  readonly onPhoto: (photo: Photo) => void;
  readonly onSlow: (slow: SlowCommand | undefined) => void;
}

/** Photographs all slides of the open lecture. Its next move waits for that. */
export async function photographLecture(deck: Deck, listener: Listener): Promise<void> {
  if (!current) return;
  const { walk, rehearsals } = current;
  // A move that is under way must end first, because it would wait for this run.
  await walk.settled();
  const stop = useOpenLecture.subscribe((open) => listener.onSlow(open?.slow));
  const run = Promise.resolve(branching)
    .then(() => photographAll(deck, rehearsals, listener))
    .finally(stop);
  branching = run.catch(() => undefined);
  return run;
}

/** Photographs a chapter of a lecture that is not open, and returns to the visitor's cluster. */
export function photographDraft(deck: Deck, chapter: number, listener: Listener): Promise<unknown> {
  return inTurn(async () => {
    if (current || listener.signal.aborted) return;
    const rehearsals = new Rehearsals(deck.lecture, listener.onSlow);
    listener.signal.addEventListener('abort', () => rehearsals.close());
    await photographAll(deck, rehearsals, listener, chapter).finally(() => {
      rehearsals.close();
      return current ?? leaveLectureCluster();
    });
  });
}

/** Ends the lecture and returns to the visitor's own cluster. */
export function leaveLecture(): Promise<unknown> {
  const isDraft = useOpenLecture.getState()?.entry.name === DRAFT_LECTURE;
  const taught = readClassName(useOpenLecture.getState()?.entry.name ?? '');
  endWalk();
  closeArticle();
  setRehearsed(undefined);
  setAddress(lectureAddress({}));
  setFullScreen(false);
  return inTurn(async () => {
    await branching;
    if (current) return;
    takeBack();
    await leaveLectureCluster().finally(() => {
      if (current) return;
      restoreView?.();
      restoreView = undefined;
      void send({ type: 'lectureEnded' });
      useOpenLecture.setState(undefined, true);
    });
    if (taught && !current)
      navigate({ panel: 'lessons', section: 'teach', chapter: taught.chapter });
    if (isDraft && !current) (await import('../curriculum/draft/draft.ts')).editPresented();
  });
}
