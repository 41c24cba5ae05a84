import { storeUnsaved, waitIfUnloading } from '../../../base/kit/unsaved.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { DESTINATIONS, destinationOf } from '../../../base/link/destinations.ts';
import type { Way } from '../../../base/stores/moveStore.ts';
import { readReturn, useMoves } from '../../../base/stores/moveStore.ts';
import { screenOfUrl } from '../../../base/link/screenUrl.ts';
import { lockUrl, pushUrl, replaceUrl, writtenUrl } from '../../../base/link/writeUrl.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { dismissFailure } from '../../../base/stores/failureStore.ts';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { useLessonOpen } from '../../../base/stores/lessonStore.ts';
import { returnToMap, setPresenting } from '../../../base/stores/viewStore.ts';
import { useVisit } from '../../../base/stores/visitStore.ts';
import { followLink } from '../../../panels/keep/tab.ts';
import { replacePage } from '../../lectures/replacePage.ts';
import { enterFirstItem, enterItem, lessonFate, pageSettings } from './enterItem.ts';
import { movedUrl } from './movedUrl.ts';
import { setPage, usePage } from './pageStore.ts';
import type { Prepared } from './preload.ts';
import { prepareItem, takeExpected } from './preload.ts';
import { loadRelease, releaseClusters, replaceItem } from './release.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';
import { revisit } from '../../../base/screen/navigate.ts';
import { afterPaint } from '../../../base/session/afterPaint.ts';

/** A move waits this long for a cluster that does not start, and then loads the page, ms. */
const PATIENCE_MS = 15_000;
/** A worker that has failed may never confirm that it has stored the work, ms. */
const STORING_MS = 2000;

/** Items are left and entered one after the other. */
let turn: Promise<unknown> = Promise.resolve();

interface Move {
  readonly url: URL;
  readonly way: Way;
  readonly item: Prepared;
  /** Aborts when a later move has begun. */
  readonly signal: AbortSignal;
}

async function nameOpenLesson(): Promise<void> {
  if (useLessonOpen.getState()) (await import('../../lessons/player.ts')).nameLesson();
}

function writeEntry({ url, way }: Move): void {
  const hasEntry = way === 'history' || way === 'fragment';
  const state = { screen: '', returnTo: way === 'lookup' ? window.location.href : undefined };
  lockUrl(false);
  if (way === 'history') replaceUrl(url);
  else if (hasEntry || handedIn().isBlock || window.top !== window) replaceUrl(url, state);
  else pushUrl(url, state);
  readReturn();
  if (!handedIn().isBlock) followLink();
}

/** Shows the screen that the URL names. Details is a preference, not a place. */
function showScreen({ url, way }: Move): void {
  const { details: _, ...screen } = screenOfUrl(url);
  // A URL leaves out the first view, but that of a lesson's link is up to its task.
  const isOwn = way === 'history' && destinationOf(url) === 'playground';
  revisit({
    ...(isOwn && { view: FIRST_SCREEN.view }),
    ...(screen.panel === 'lessons' && { section: '', chapter: '' }),
    ...screen,
  });
}

async function swap(move: Move): Promise<void> {
  const { url, way, item, signal } = move;
  const name = destinationOf(url);
  const { keeps, cluster } = DESTINATIONS[name];
  const { settings, own } = usePage.getState();
  await nameOpenLesson();
  writeEntry(move);
  lockUrl(true);
  if (own || useLectureMode.getState() !== 'off' || !keeps.includes('frame'))
    setPage({ isAwaited: true });
  replaceItem(item.held);
  dismissFailure();
  if (!keeps.includes('frame')) setPresenting(false);
  const isLookup = useMoves.getState().returnTo !== undefined;
  await releaseClusters({ lecture: 'ends', lesson: lessonFate(name, way, isLookup) });
  // After Back, the entry is already that of the next move.
  lockUrl(signal.aborted && window.location.href !== url.href);
  if (name === 'course') showScreen(move);
  else returnToMap();
  await item.show?.();
  if (settings || cluster === 'never') await enterItem(name, item, way);
  else await enterFirstItem(pageSettings(), Promise.resolve(item), way);
  if (name === 'course') await nameOpenLesson();
}

function endsWithin(ms: number, work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const cancel = pageClock.after(ms, () => resolve(false));
    void work.then(() => resolve(true)).then(cancel);
  });
}

/** Resolves to whether the worker can give its cluster to another item. */
async function canSwap(earlier: Promise<unknown>, { url }: Move): Promise<boolean> {
  const isOnTime = await endsWithin(PATIENCE_MS, earlier);
  const live = usePage.getState().settings?.live ?? '';
  return isOnTime && readCluster().crash === '' && live === (url.searchParams.get('live') ?? '');
}

async function carryOut(move: Move, first: Promise<unknown>): Promise<void> {
  const { url, way, item, signal } = move;
  const name = destinationOf(url);
  const isPossible = await canSwap(Promise.all([first, turn]), move);
  if (signal.aborted) return item.held.abort();
  if (!isPossible) {
    // If storing fails, the browser asks before it leaves.
    await endsWithin(STORING_MS, Promise.allSettled([useVisit.getState().save(), storeUnsaved()]));
    writeEntry(move);
    return window.location.reload();
  }
  const change = async (): Promise<void> => {
    await waitIfUnloading();
    if (signal.aborted) return item.held.abort();
    const swapped = swap(move);
    turn = swapped.catch(() => setPage({ isAwaited: false }));
    await swapped;
    await item.ready?.();
    if (signal.aborted || (name !== 'lesson' && name !== 'playground')) return;
    if (way === 'history' || way === 'return') showScreen(move);
    await session.caughtUp();
    // A view asks for its content once it has the new cluster, and the worker answers in order.
    await new Promise<void>((resolve) => afterPaint(resolve));
    await session.order({ ask: 'now' });
  };
  await replacePage(name, change, signal);
}

/** Downloads all that a move needs, and returns the function that makes it. */
export async function prepareMove(asked: URL, way: Way) {
  const url = movedUrl(asked, new URL(writtenUrl()), way);
  await loadRelease();
  const item = (await takeExpected(asked)) ?? (await prepareItem(url, false));
  return (first: Promise<unknown>, signal: AbortSignal) =>
    carryOut({ url, way, item, signal }, first);
}
