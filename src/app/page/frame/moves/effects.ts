import type { Effect, MoveEvent } from '../../../base/item/events.ts';
import { isOpen, readOpenItem } from '../../../base/item/itemStore.ts';
import type { Move } from '../../../base/item/OpenItem.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { pagePath } from '../../../base/link/pagePath.ts';
import { lockUrl, replaceUrl, writtenUrl } from '../../../base/link/writeUrl.ts';
import { session } from '../../../base/session/session.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { hideCauses } from '../../../base/stores/lessonStore.ts';
import { followLink } from '../../../panels/keep/tab.ts';
import { runLink, startCluster } from './firstItem.ts';
import { items, loadLecture, loadLesson } from './items.ts';

/** What a page needs only once it leaves its first item. */
export const loadMove = () => import('./move.ts');

let later: Awaited<ReturnType<typeof loadMove>>;

/** Resolves to a player's code once the cluster has started. */
async function withCluster<Code>(load: () => Promise<Code>): Promise<Code | undefined> {
  const code = await fetchClicked(load);
  await session.started;
  return code;
}

type Result = MoveEvent | void;

const EFFECTS: Readonly<Record<Effect, (move: Move) => Promise<Result> | Result>> = {
  /** Gets all that the move needs and changes nothing, so a failure leaves the open item as it is. */
  async download(move) {
    const item = await fetchClicked(async () => (later = await loadMove()).download(move));
    return item ? later.waitForTurn(move, item) : { type: 'downloadFailed', move };
  },

  /** Takes back what the browser has done to the URL. */
  restoreUrl(move) {
    const { way } = move;
    lockUrl(false);
    if (way === 'history') replaceUrl(writtenUrl());
    if (way === 'fragment') replaceUrl(pagePath() + window.location.search);
    followLink();
    return { type: 'abandoned', move };
  },

  /** Stores the user's work, and leaves the move to a new page. */
  loadPage: (move) => later.loadPage(move),

  /** Changes the URL and the tab's visit together, locks the URL, and releases the old item. */
  writeUrl: (move) => later.writeUrl(move),

  /** Keeps an item that is being left from writing to the URL, where a reload must find this visit. */
  lockUrl() {
    lockUrl(true);
    followLink();
  },

  /** After Back, the entry is already that of the next move. */
  unlockUrl() {
    lockUrl(readOpenItem().next !== undefined && window.location.href !== writtenUrl());
  },

  /** Closes the lecture's cluster, and saves the user's work in it. */
  async endLecture(move) {
    await (await withCluster(loadLecture))?.releaseLecture();
    return { type: 'lectureReleased', move };
  },

  /** Saves the user's work in the lesson, and brings back their own files and cluster. */
  endLesson: async () => (await withCluster(loadLesson))?.endLesson(),

  /** Lets the lesson wait in its profile, with its files. */
  suspendLesson: async () => (await import('../../lessons/player.ts')).suspendLesson(),

  /** Goes on with the lesson that has waited. */
  async continueLesson() {
    // The cluster is drawn before its lesson has loaded.
    hideCauses('lesson', readOpenItem().cluster === 'lesson');
    await (await withCluster(loadLesson))?.continueLesson();
    if (!isOpen('lesson')) hideCauses('lesson', false);
  },

  /** Shows what needs no cluster. */
  show: (move) => later.show(move),

  /** Restores the tab's visit, or begins one. */
  startCluster,

  /** Gives the page's cluster to the item. */
  async enter(move) {
    const item = await items.get(move);
    if (item?.enter) await session.started.then(() => item.enter?.(move.way));
    return { type: 'entered', move };
  },

  /** Carries out the rest of the link that has started the cluster. */
  runLink,

  /** Keeps the old picture on screen until the item reports that it is drawn. */
  draw: (move) => later.draw(move),
};

/** Carries out an effect. If that fails, its move ends. */
export async function perform(effect: Effect, move?: Move): Promise<Result> {
  try {
    return await EFFECTS[effect](move!);
  } catch (error) {
    reportFailure(error);
    lockUrl(false);
    later?.giveUp();
    return move && { type: 'abandoned', move };
  }
}
