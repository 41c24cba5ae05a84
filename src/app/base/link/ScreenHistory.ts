import { pageClock } from '../kit/pageClock.ts';
import { Timer } from '../kit/Timer.ts';
import { currentScreen, watchScreen } from '../screen/currentScreen.ts';
import { revisit } from '../screen/navigate.ts';
import type { Screen } from '../screen/Screen.ts';
import { decodeScreen, encodeScreen } from '../screen/screenCodec.ts';
import { FIRST_SCREEN, isSamePlace, pickFields, shownFields } from '../screen/screenFields.ts';
import { director } from '../stores/Director.ts';
import { reportFailure } from '../stores/failureStore.ts';
import { isOpen, readOpenItem, useOpenItem } from '../item/itemStore.ts';
import { isMoving } from '../item/OpenItem.ts';
import { isComparing, stopComparing } from '../stores/panelPlaces.ts';
import { withScreen } from './screenUrl.ts';
import { pushUrl, replaceUrl, writtenUrl } from './writeUrl.ts';
import { classifyUrl } from './destinations.ts';
import { useReturnTo } from './returnTo.ts';
import { queryParameters } from './address.ts';

/** A change of place counts as the user's for this long after a click or a key, ms. */
const INPUT_MS = 1000;
/** A URL that the browser has refused is written again after this time, ms. */
const RETRY_MS = 1000;

interface Options {
  /** Is false in an embed, whose history is that of its host. */
  readonly addsEntries: boolean;
  /** The only fields that are recorded. By default, all that are shown. */
  readonly fields?: readonly (keyof Screen)[] | undefined;
  /** Opens the item of the entry that Back or Forward has reached. */
  readonly openEntry: () => Promise<void>;
  /** Hides the page until the next one is drawn. The browser has already swiped it away. */
  readonly hidePage: () => Promise<void>;
  /** Closes the slides of a lecture, which cover every screen. */
  readonly closeLecture: () => Promise<unknown>;
  /** Closes what a reader has opened from an article. */
  readonly returnToArticle: () => Promise<unknown>;
}

const serialize = (screen: Partial<Screen>): string =>
  String(new URLSearchParams(encodeScreen(screen)));

/** Returns the screen of the current history entry. An entry that the user has just typed has none. */
function screenOfEntry(): Screen | undefined {
  const text = (window.history.state as { screen?: unknown } | null)?.screen;
  if (typeof text !== 'string') return undefined;
  return { ...FIRST_SCREEN, ...decodeScreen(new URLSearchParams(text)) };
}

/** An exam is neither left nor begun again by Back. */
function isEntryOfOtherItem(): boolean {
  const { location } = window;
  if (isOpen('exam') || queryParameters(location.search).has('exam')) return false;
  return (
    isMoving(readOpenItem()) ||
    classifyUrl(location).name !== classifyUrl(new URL(writtenUrl())).name
  );
}

/** An experiment has none of the frame's screens. */
const hasScreen = (): boolean => readOpenItem().item !== 'experiment';

const stateOf = (screen: string) => ({ screen, returnTo: useReturnTo.getState() });

/**
 * Keeps the URL and the browser's history in step with the screen. One click or key adds at most one
 * entry, and only if it leads to another place. All other changes update the current entry.
 */
export class ScreenHistory {
  readonly #options: Options;
  readonly #retry = new Timer(pageClock);
  /** What the current entry has. */
  #recorded: Partial<Screen>;
  #hadSlides = false;
  #hadArticle = false;
  /** Compose's comparison shows the user's files, so it has an entry but no URL of its own. */
  #wasComparing = false;
  /** The last input has not added an entry yet. */
  #hasInput = false;
  /** Runs while that input is recent. A timer cannot expire while a slow device still handles the click. */
  readonly #recentInput = new Timer(pageClock);
  #isQueued = false;
  #hasTraversed = false;

  /** Create it before anything else listens to `hashchange`. */
  constructor(options: Options) {
    this.#options = options;
    this.#recorded = this.#read();
    this.#markEntry();
    window.addEventListener(
      'popstate',
      (event) => void this.#onPopState(event).catch(reportFailure),
    );
    window.addEventListener('hashchange', (event) => {
      // An earlier fragment may name a lesson, a run or steps, which must not open again.
      if (this.#hasTraversed && screenOfEntry()) event.stopImmediatePropagation();
      else this.#markEntry();
    });
  }

  /** Starts to record. Until then the URL stays as it is, because the link is still being read. */
  start(): void {
    for (const type of ['click', 'keydown', 'change'])
      window.addEventListener(type, (event) => this.#onInput(event), true);
    watchScreen(() => this.#recordSoon());
    useOpenItem.subscribe((open, was) => {
      if (isMoving(open) === isMoving(was)) return this.#recordSoon();
      // A move has added its own entry.
      this.#hasInput = false;
      this.#record(true);
    });
    this.#record();
  }

  #onInput(event: Event): void {
    if ((event as KeyboardEvent).repeat) return;
    this.#hasInput = true;
    this.#recentInput.set(() => undefined, INPUT_MS);
  }

  #read(): Partial<Screen> {
    const screen = currentScreen();
    if (this.#options.fields) return pickFields(screen, this.#options.fields);
    if (isOpen('lectureOnScreen')) return { ...FIRST_SCREEN, details: screen.details };
    // The scenes of a story come and go by themselves.
    const scene = director.scenes.hop === 0 ? screen.scene : '';
    return { ...FIRST_SCREEN, ...shownFields({ ...screen, scene }) };
  }

  #markEntry(): void {
    replaceUrl(window.location.href, stateOf(serialize(this.#recorded)));
  }

  /** One action often writes several stores, and only its result is recorded. */
  #recordSoon(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    queueMicrotask(() => {
      this.#isQueued = false;
      this.#record();
    });
  }

  #hasUserMoved(screen: Partial<Screen>): boolean {
    if (!this.#hasInput) return false;
    // All that is opened from an article shares one entry.
    if (readOpenItem().isRead) return this.#hadArticle && !isOpen('articleOnScreen');
    // A lesson, scene or comparison that the user has asked for can take long to load.
    if (this.#recorded.panel === 'lessons' && screen.panel !== 'lessons') return true;
    if (screen.scene && !this.#recorded.scene) return true;
    if (isComparing() && !this.#wasComparing) return true;
    const hasMoved =
      !isSamePlace(screen, this.#recorded) || isOpen('lectureOnScreen') !== this.#hadSlides;
    return hasMoved && this.#recentInput.running;
  }

  #record(hasMoved = false): void {
    const open = readOpenItem();
    if (isMoving(open) || !hasScreen()) return;
    const screen = this.#read();
    const text = serialize(screen);
    const hasSameCover =
      isOpen('articleOnScreen') === this.#hadArticle &&
      isOpen('lectureOnScreen') === this.#hadSlides &&
      isComparing() === this.#wasComparing;
    if (text === serialize(this.#recorded) && hasSameCover && !hasMoved) return;
    // The URL may name a selection that the cluster does not have yet.
    const { select, ...others } = screen;
    const url = withScreen(
      window.location.href,
      select === this.#recorded.select ? others : screen,
    );
    const isNew = this.#options.addsEntries && this.#hasUserMoved(screen);
    if (
      !(isNew ? pushUrl : replaceUrl)(url, {
        ...stateOf(text),
        ...(open.isRead && { isReading: true }),
      })
    )
      return this.#retry.set(() => this.#record(), RETRY_MS);
    if (isNew) this.#hasInput = false;
    this.#recorded = screen;
    this.#hadSlides = isOpen('lectureOnScreen');
    this.#hadArticle = isOpen('articleOnScreen');
    this.#wasComparing = isComparing();
  }

  async #onPopState({ hasUAVisualTransition }: PopStateEvent): Promise<void> {
    const screen = screenOfEntry();
    this.#hasTraversed = screen !== undefined;
    this.#hasInput = false;
    if (!screen) return;
    const open = readOpenItem();
    const isOtherItem = isEntryOfOtherItem();
    const leadsToArticle = open.isRead && !isOpen('articleOnScreen');
    // If this fails, so does the download for the change, which explains why.
    if (hasUAVisualTransition && (isOtherItem || leadsToArticle))
      this.#options.hidePage().catch(() => undefined);
    if (isOtherItem) return this.#options.openEntry();
    // The entry may be older than the open cluster. It takes that cluster's URL, so that a reload keeps it.
    replaceUrl(writtenUrl());
    if (!hasScreen()) return;
    if (leadsToArticle) return void (await this.#options.returnToArticle());
    // A button has led back to the article, which therefore has several entries.
    if (open.isRead && 'isReading' in window.history.state) return window.history.back();
    if (isOpen('lectureOnScreen')) await this.#options.closeLecture();
    stopComparing();
    // Details is a preference, not a place.
    revisit({ ...shownFields(screen), details: currentScreen().details });
  }
}
