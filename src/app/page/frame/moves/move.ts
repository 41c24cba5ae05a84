// The effects of a move within the running page. `effects.ts` describes them.
import type { MoveEvent } from '../../../base/item/events.ts';
import { isOpen, readOpenItem, whenOpenItem } from '../../../base/item/itemStore.ts';
import { canLeave, isInFrame } from '../../../base/item/OpenItem.ts';
import type { Move } from '../../../base/item/OpenItem.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { storeUnsaved, waitIfUnloading } from '../../../base/kit/unsaved.ts';
import { readReturn } from '../../../base/link/returnTo.ts';
import { screenOfUrl } from '../../../base/link/screenUrl.ts';
import { lockUrl, pushUrl, replaceUrl } from '../../../base/link/writeUrl.ts';
import { revisit } from '../../../base/screen/navigate.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { dismissFailure } from '../../../base/stores/failureStore.ts';
import { returnToMap, setPresenting } from '../../../base/stores/viewStore.ts';
import { useVisit } from '../../../base/stores/visitStore.ts';
import { followLink } from '../../../panels/keep/tab.ts';
import {
  holdPage,
  nextFrame,
  releasePage,
  showPage,
  untilDrawn,
} from '../../lectures/replacePage.ts';
import type { Prepared } from './items.ts';
import { items, loadLecture, loadLesson, prepareItem, replaceItem } from './items.ts';
import { usePage } from './pageStore.ts';
import { takeExpected } from './preload.ts';

/** A move waits this long for a cluster that does not start, and then loads the page, ms. */
const PATIENCE_MS = 15_000;
/** A worker that has failed may never confirm that it has stored the work, ms. */
const STORING_MS = 2000;

function endsWithin(ms: number, work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const cancel = pageClock.after(ms, () => resolve(false));
    void work.then(() => resolve(true)).then(cancel);
  });
}

export async function download({ url }: Move): Promise<Prepared> {
  const open = readOpenItem();
  const hasLecture = isOpen('lecture') || open.cluster === 'lecture';
  await Promise.all([hasLecture && loadLecture(), open.lesson !== 'none' && loadLesson()]);
  return (await takeExpected(url)) ?? prepareItem(url, false);
}

/** Waits until the open item can be left, unless a later move takes the place of this one. */
export async function waitForTurn(move: Move, item: Prepared): Promise<MoveEvent> {
  const isNext = (): boolean => readOpenItem().next === move;
  const isOnTime = await endsWithin(PATIENCE_MS, whenOpenItem(canLeave));
  const live = move.url.searchParams.get('live') ?? '';
  const isUsable =
    isOnTime && readCluster().crash === '' && live === (usePage.getState().settings?.live ?? '');
  if (isUsable && isNext()) await holdPage().then(waitIfUnloading);
  if (isNext()) items.set(move, item);
  else item.held.abort();
  return { type: isUsable ? 'downloaded' : 'workerUnusable', move };
}

function writeEntry({ url, way }: Move): void {
  const state = { screen: '', returnTo: way === 'lookup' ? window.location.href : undefined };
  lockUrl(false);
  if (way === 'history') replaceUrl(url);
  else if (way === 'fragment' || handedIn().isBlock || window.top !== window)
    replaceUrl(url, state);
  else pushUrl(url, state);
  readReturn();
  if (!handedIn().isBlock) followLink();
}

export async function loadPage(move: Move): Promise<MoveEvent> {
  // If storing fails, the browser asks before it leaves.
  await endsWithin(STORING_MS, Promise.allSettled([useVisit.getState().save(), storeUnsaved()]));
  writeEntry(move);
  window.location.reload();
  return { type: 'abandoned', move };
}

async function nameOpenLesson(): Promise<void> {
  if (isOpen('lesson')) (await import('../../lessons/player.ts')).nameLesson();
}

export async function writeUrl(move: Move): Promise<void> {
  const item = await items.get(move);
  await nameOpenLesson();
  writeEntry(move);
  lockUrl(true);
  replaceItem(item!);
  dismissFailure();
  if (!isInFrame(move.to)) setPresenting(false);
}

/** Shows the screen that the URL names. Details is a preference, not a place. */
function showScreen(move: Move): void {
  const { details: _, ...screen } = screenOfUrl(move.url);
  // A URL leaves out the first view, but that of a lesson's link is up to its task.
  const isOwn = move.way === 'history' && move.to === 'playground';
  revisit({
    ...(isOwn && { view: FIRST_SCREEN.view }),
    ...(screen.panel === 'lessons' && { section: '', chapter: '' }),
    ...screen,
  });
}

export async function show(move: Move): Promise<void> {
  if (move.to === 'course') showScreen(move);
  else returnToMap();
  await (await items.get(move))?.show?.();
}

export async function draw(move: Move): Promise<MoveEvent> {
  const { to, way } = move;
  const isLatest = (): boolean => {
    const { next, move: begun } = readOpenItem();
    return (next ?? begun) === move;
  };
  if (to === 'course') await nameOpenLesson();
  await (await items.get(move))?.ready?.();
  if (isLatest() && (to === 'lesson' || to === 'playground')) {
    if (way === 'history' || way === 'return') showScreen(move);
    await session.caughtUp();
    // A view asks for its content once it has the new cluster, and the worker answers in order.
    await nextFrame();
    await session.order({ ask: 'now' });
  }
  if (isLatest()) await untilDrawn();
  if (isLatest()) showPage(to);
  return { type: 'drawn', move };
}

/** Shows the page as a failed effect has left it. */
export const giveUp = (): void => releasePage();
