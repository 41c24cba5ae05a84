import i18next from 'i18next';
import { flushSync } from 'react-dom';
import { create } from 'zustand';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { reportFailure, wasLeft } from '../../base/stores/failureStore.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { beginLiveUse } from '../../base/stores/lectureStore.ts';
import { Activity, turnsTaken, unlessAborted } from '../../base/item/Activity.ts';
import { isOpen, readOpenItem, send, useOpenItem } from '../../base/item/itemStore.ts';
import { isLecture } from '../../base/item/OpenItem.ts';
import { isDrawn } from '../../base/kit/drawn.ts';
import { setPresenting } from '../../base/stores/viewStore.ts';
import { setFullScreen } from '../presenter/fullScreen.ts';
import { closeArticle, setRehearsed, useArticle, useRehearsed } from './articleStore.ts';
import { readClassName } from './class/className.ts';
import type { Deck } from './Deck.ts';
import { needsCluster, SLIDE } from './Deck.ts';
import type { Moment } from './lectureCluster.ts';
import { branchAt, LECTURE_LOAN, repeatRun, showMoment } from './lectureCluster.ts';
import { fragmentOf, isPrivate, lectureAddress, setAddress, writeSlideUrl } from './lectureLink.ts';
import { lendFile, takeBack } from './lendFile.ts';
import type { NamedLecture } from './NamedLecture.ts';
import { DRAFT_LECTURE } from './NamedLecture.ts';
import {
  type LiveUse,
  readLiveFile,
  readView,
  screenOfStep,
  showLiveScreen,
  showRequestOf,
  suspendDemo,
} from './liveView.ts';
import type { Listener } from './photographAll.ts';
import { photographAll } from './photographAll.ts';
import { copyOf, photograph, settle } from './photograph.tsx';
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

useOpenItem.subscribe(({ item }, was) => {
  if (isLecture(was.item) && !isLecture(item)) useOpenLecture.setState(undefined, true);
});

interface Stage {
  readonly element: Element | null;
  readonly size: Size;
}

/** The slide on screen, and the size at which it is laid out. The view outlasts a lecture that is opened again. */
const useStage = create<Stage>(() => ({ element: null, size: SLIDE }));

/** A press forwards after this long a wait asks for the same slide again, and not for the one after it, ms. */
const REPEAT_MS = 2000;

const keyOf = ({ step, slide }: Place, { width, height }: Size): string =>
  `${i18next.language} ${width}x${height} ${step}.${slide}`;

function update(change: Partial<OpenLecture>): void {
  useOpenLecture.setState((open) => ({ ...open!, ...change }), true);
}

/** Gives the window to the script. Views that send requests or have the caption are closed first. */
function enterScript(): void {
  setPresenting(false);
  navigate({ view: 'cluster', tab: 'path' });
  director.scenes.close();
}

/** A lecture as slides, as an article, or in live use. */
class LectureActivity extends Activity {
  readonly kind = 'lecture';
  readonly loan = LECTURE_LOAN;
  readonly walk: Walk<Moment>;
  readonly rehearsals: Rehearsals;
  /** The photographs of the slides that need the cluster, by language, size and place. */
  readonly photos = new Map<string, Element>();
  /** The last press. The next one ends what is still being done for it. */
  press = Object.assign(new AbortController(), { isLive: false });
  /** The slide that was last asked for. */
  asked: Move | undefined;
  /** Continues the live demo that was left for its slide. */
  resumeDemo: (() => void) | undefined;

  constructor({ entry, lecture, outline }: OpenLecture) {
    super();
    const { signal } = this;
    const rehearsals = (this.rehearsals = new Rehearsals(lecture, (slow) => this.update({ slow })));
    rehearsals.onStep = (id, slides) =>
      setRehearsed(new Map(useRehearsed.getState()).set(id, slides));
    this.onLeft(
      () => this.press.abort(),
      () => rehearsals.close(),
    );
    const seek = async (step: OutlineEntry, at?: number): Promise<Moment> => {
      void loadDrawing(step.step);
      await this.during(turnsTaken());
      if (at === undefined) return showMoment(rehearsals, step, at, signal);
      return showSlides({ outline, rehearsals, signal }, step, at);
    };
    this.walk = new Walk(outline, {
      enter: (step) => {
        takeBack();
        this.update({ cover: undefined });
        // The step's code downloads meanwhile. The walk's next turn reports a failure.
        if ('do' in step.step) rehearsals.approach(step, false).catch(() => undefined);
        return seek(step);
      },
      slidesOf: (step) => rehearsals.stepOf(step)?.slides,
      approach: (step) => this.during(rehearsals.approach(step, true)),
      seek,
      show: (shown) => {
        this.update({ shown, error: '', awaitedSince: undefined });
        // An article's URL names its passage, whose picture can be that of another step.
        if (!isOpen('articleOnScreen'))
          void writeSlideUrl(entry, outline[shown.step]!.step.id, shown.slide, signal);
      },
      setBusy: (busy) => this.update({ busy }),
    });
  }

  start(): void {
    this.loan.borrowScreen(readView());
    enterScript();
  }

  override finish(): Promise<void> {
    return this.walk.settled();
  }

  update(change: Partial<OpenLecture>): void {
    if (!this.signal.aborted) update(change);
  }

  /** Begins a press, and returns its signal. `isLive` means that it asks for live use. */
  beginPress(isLive = false): AbortSignal {
    this.press.abort();
    this.press = Object.assign(new AbortController(), { isLive });
    return this.press.signal;
  }

  /** Sets the walk in motion. Resolves to false if it has failed, which the slide then reports. */
  async follow(start: (walk: Walk<Moment>) => Promise<void>): Promise<boolean> {
    this.#keepPhoto();
    try {
      await start(this.walk);
      return true;
    } catch (error) {
      // A worker that was restarted has lost the hidden clusters.
      this.rehearsals.clear();
      this.update({ error: (error as Error).message });
      return false;
    }
  }

  /** Photographs the slide on screen, so that its picture stays while the cluster is elsewhere. */
  #keepPhoto(): void {
    const { shown, busy, outline, error } = useOpenLecture.getState()!;
    const { element, size } = useStage.getState();
    // A live slide stays drawn for a moment after its demo has ended.
    if (this.walk.hasDemo || document.querySelector('.live-slide')) return;
    if (!shown || busy || !element?.isConnected || !needsCluster(outline[shown.step]!.step)) return;
    if (error === '' && isDrawn(element)) this.photos.set(keyOf(shown, size), copyOf(element));
  }
}

function playingLecture(): LectureActivity | undefined {
  const { activity } = readOpenItem();
  return activity instanceof LectureActivity ? activity : undefined;
}

/** Opens a lecture at a place. The visitor's cluster waits in its own profile. */
export function openLecture(entry: NamedLecture, place: Place = { step: 0, slide: 0 }): void {
  if (useArticle.getState()?.entry !== entry) closeArticle();
  // An article keeps its captions while it is tried again.
  setRehearsed(new Map(useOpenLecture.getState()?.entry === entry ? useRehearsed.getState() : []));
  const { lecture } = entry;
  const outline = lectureOutline(lecture);
  const state = { shown: undefined, busy: true, slow: undefined, handout: false, error: '' };
  const open = { entry, lecture, outline, began: pageClock.now(), presses: 0, ...state };
  const activity = new LectureActivity(open);
  void send({ type: 'start', activity });
  useOpenLecture.setState(open, true);
  if (isPrivate(entry))
    void fragmentOf(entry).then((fragment) =>
      activity.update({ isTooLarge: fragment === undefined }),
    );
  moveLecture(place);
}

/** Resolves when the slide on screen is completely drawn. */
async function slideDrawn(signal: AbortSignal): Promise<void> {
  await unlessAborted(signal, slideReached());
  const { element } = useStage.getState();
  if (element?.isConnected) await unlessAborted(signal, settle(element, signal));
}

/** A picture that reads the page's cluster would show the demo. Without a photograph, the demo ends. */
function coverDemo({ walk }: LectureActivity, open: OpenLecture): void {
  if (!walk.hasDemo || !readsPageCluster(open.outline[walk.place.step]!.step)) return;
  const cover = isOpen('articleOnScreen') ? undefined : (open.cover ?? photoOf(walk.place));
  if (cover) update({ cover });
  else walk.forgetCluster();
}

/** Shows another slide, and then prepares the others. */
export function moveLecture(move: Move): void {
  const [playing, open] = [playingLecture(), useOpenLecture.getState()];
  if (!playing || !open || open.handout) return;
  const now = pageClock.now();
  if (move === 1 && open.busy && open.shown && now - (open.awaitedSince ?? now) > REPEAT_MS) return;
  // An article's picture asks for its slide when its code arrives, which can be after Try it.
  const isRepeated = JSON.stringify(move) === JSON.stringify(playing.asked);
  if (isRepeated && playing.press.isLive && isOpen('articleOnScreen')) return;
  playing.asked = move;
  const signal = playing.beginPress();
  coverDemo(playing, open);
  update({ presses: open.presses + 1, awaitedSince: now });
  const prepareOthers = async (hasArrived: boolean): Promise<void> => {
    await slideDrawn(signal);
    void loadDrawing(open.outline[playing.walk.place.step + 1]?.step);
    if (hasArrived && isOpen('articleOnScreen')) await readAhead(playing, open.outline, signal);
    if (hasArrived)
      await prepareAhead(playing.rehearsals, open.outline, playing.walk.place.step, signal);
  };
  playing
    .follow((walk) => walk.move(move))
    .then(prepareOthers)
    .catch(reportFailure);
}

/** Resolves when the cluster is that of the last press. */
export async function slideReached(): Promise<void> {
  await playingLecture()?.walk.settled();
}

/** Shows the first slide of a chapter. */
export function moveToChapter(section: number): void {
  const step = useOpenLecture.getState()!.outline.findIndex((e) => e.section === section);
  moveLecture({ step, slide: 0 });
}

/** Returns the run of the experiment on screen, whose cluster is not the chapter's. */
async function runOnSlide({ lecture, outline, shown }: OpenLecture, signal: AbortSignal) {
  const step = shown && outline[shown.step]!.step;
  if (step?.kind !== 'experiment') return undefined;
  const { isBefore = false } = shown!.slides[shown!.slide]!;
  update({ busy: true, awaitedSince: pageClock.now() });
  const load = async () =>
    (await import('./experimentRun.ts')).experimentRun(step, lecture.files, isBefore);
  const run = await unlessAborted(signal, fetchClicked(load));
  update({ busy: false, awaitedSince: undefined });
  return run;
}

/** Returns whether the slide on screen has a live demo, which going live continues. */
export const hasDemo = (): boolean => playingLecture()?.walk.hasDemo === true;

async function beginDemo(playing: LectureActivity, use: LiveUse, signal: AbortSignal) {
  const { paused, onSlide = false, startsBefore, onReady } = use;
  const { walk, rehearsals } = playing;
  const during = <T>(work: Promise<T>) => unlessAborted(signal, work);
  await during(playing.follow(() => walk.openCluster()));
  const run = await runOnSlide(useOpenLecture.getState()!, signal);
  await during(rehearsals.idle());
  const { lecture, outline, shown, error } = useOpenLecture.getState()!;
  if (!shown) return;
  const { name, text } = await during(readLiveFile(lecture, outline[shown.step]!, run));
  const slide = shown.slides[shown.slide]!;
  const { step = outline[shown.step]!.step, scene, at: end } = slide;
  const screen = await during(fetchClicked(() => screenOfStep(step, slide.vars, run)));
  if (!screen) return;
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
  await during(
    playing.inTurn(() => (run ? repeatRun(run.moment) : branchAt(at))).catch(reportFailure),
  );
  walk.keepDemo();
  // The subject of an experiment exists only now.
  if (run) navigate(screen);
  if (before === undefined) showRequestOf(slide);
  // Scenes play only at Story pace.
  choosePace(onSlide || (isRead && !scene) ? 1 : 'story');
  if (!paused) director.play();
  await onReady?.(slide);
}

/** Opens the cluster and the file of the current slide for live use, and starts its clock unless `paused`. Another press ends that. */
export async function goLive(use: LiveUse = {}): Promise<void> {
  const playing = playingLecture();
  if (!playing || useOpenLecture.getState()!.handout || !isOpen('lectureOnScreen')) return;
  const signal = playing.beginPress(true);
  if (playing.walk.hasDemo) {
    flushSync(() => beginLiveUse({ isOnScreen: use.onSlide ?? false }));
    return playing.resumeDemo?.();
  }
  await beginDemo(playing, use, signal).catch((error: unknown) => {
    if (!wasLeft(error)) throw error;
  });
}

/** Returns from live use to the slide that was left, where the demo waits until the slide changes. */
export function returnToScript(): void {
  const playing = playingLecture();
  if (!playing) return;
  playing.beginPress();
  playing.resumeDemo = suspendDemo();
  if (readCluster().crash !== '') playing.walk.forgetCluster();
  enterScript();
  void send({ type: 'leftLive' });
  moveLecture(playing.walk.place);
}

/** Sets the element of the slide on screen, and the size at which it is laid out. */
export function setStage(element: Element | null, size: Size): void {
  useStage.setState({ element, size });
}

/** Returns the photograph of a slide that needs the cluster, if it has been drawn before. */
export function photoOf(place: Place, size = useStage.getState().size): Element | undefined {
  return playingLecture()?.photos.get(keyOf(place, size));
}

/** Returns a photograph of the slide after the one on screen. Rejects if a press comes first. */
export async function photographNext(place: Place): Promise<Element | undefined> {
  const [playing, open] = [playingLecture(), useOpenLecture.getState()];
  if (!playing || !open || open.handout || playing.press.isLive) return undefined;
  const { walk, rehearsals, photos } = playing;
  const { signal } = playing.press;
  if (walk.place.step !== place.step || walk.place.slide !== place.slide) return undefined;
  const isLast = !walk.slidesOf(place.step)?.[place.slide + 1];
  const next = isLast ? { step: place.step + 1, slide: 0 } : { ...place, slide: place.slide + 1 };
  const entry = open.outline[next.step];
  if (!entry) return undefined;
  await unlessAborted(signal, prepareAhead(rehearsals, [entry], 0, signal));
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
  if (!photoOf(next, SLIDE)) await playing.follow(() => walk.detour({ ...next, visit }));
  return photoOf(next, SLIDE);
}

/** Shows the handout in place of the slides. */
export function openHandout(): void {
  const playing = playingLecture();
  if (!playing || !isOpen('lectureOnScreen')) return;
  playing.beginPress();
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
  const walk = playingLecture()?.walk;
  walk?.forgetCluster();
  if (walk) moveLecture(walk.place);
}

/** Photographs all slides of the open lecture. Its next move waits for that. */
export async function photographLecture(deck: Deck, listener: Listener): Promise<void> {
  const playing = playingLecture();
  if (!playing) return;
  // A move that is under way must end first, because it would wait for this run.
  await playing.walk.settled();
  const stop = useOpenLecture.subscribe((open) => listener.onSlow(open?.slow));
  await playing.inTurn(() => photographAll(deck, playing.rehearsals, listener)).finally(stop);
}

/** Ends the lecture and returns to the visitor's own cluster. */
export async function leaveLecture(): Promise<void> {
  const name = useOpenLecture.getState()?.entry.name ?? '';
  const taught = readClassName(name);
  const ended = send({ type: 'end', loan: LECTURE_LOAN });
  closeArticle();
  setRehearsed(undefined);
  setAddress(lectureAddress({}));
  setFullScreen(false);
  await ended;
  if (playingLecture()) return;
  if (taught) navigate({ panel: 'lessons', section: 'teach', chapter: taught.chapter });
  if (name === DRAFT_LECTURE) (await import('../curriculum/draft/draft.ts')).editPresented();
}
