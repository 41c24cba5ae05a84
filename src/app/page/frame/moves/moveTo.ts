import { fetchClicked, fetchLate } from '../../../base/kit/fetchLate.ts';
import { DESTINATIONS, destinationOf, itemOf } from '../../../base/link/destinations.ts';
import type { Way } from '../../../base/stores/moveStore.ts';
import { setMoving } from '../../../base/stores/moveStore.ts';
import { lockUrl, replaceUrl, writtenUrl } from '../../../base/link/writeUrl.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { session } from '../../../base/session/session.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { followLink } from '../../../panels/keep/tab.ts';

const loadMove = () => import('./move.ts');

let latest: AbortController | undefined;
let underWay: Promise<void> | undefined;
let first: Promise<unknown> = Promise.resolve();

/** Makes moves wait until the page's first item has been entered. */
export function waitBeforeMoves(entered: Promise<void>): void {
  first = entered.catch(reportFailure);
  // An item can then be left without the server.
  if (itemOf(window.location) !== '')
    void first
      .then(() => session.loaded)
      .then(() => fetchLate(() => loadMove()))
      .catch(() => undefined);
}

/** Resolves when the item of the last move is shown. It is undefined if no move is under way. */
export function moveUnderWay(): Promise<void> | undefined {
  return underWay?.then(moveUnderWay);
}

/** Nothing changes until all downloads have arrived, so a failure leaves the open item as it is. */
async function downloadAndMove(asked: URL, way: Way, signal: AbortSignal): Promise<void> {
  const left = way === 'fragment' ? asked.pathname + asked.search : writtenUrl();
  const move = await fetchClicked(async () => (await loadMove()).prepareMove(asked, way));
  if (move) return move(first, signal);
  if (signal.aborted) return;
  lockUrl(false);
  if (way === 'history' || way === 'fragment') replaceUrl(left);
  followLink();
}

/** Opens what a URL names in the running page. A later move takes the place of one that is under way. */
export function moveTo(to: string, way: Way = 'link'): Promise<void> {
  const url = new URL(to, window.location.href);
  if (
    handedIn().isBlock &&
    way === 'link' &&
    !DESTINATIONS[destinationOf(url)].keeps.includes('frame')
  ) {
    window.open(url, '_blank', 'noopener');
    return Promise.resolve();
  }
  latest?.abort();
  const { signal } = (latest = new AbortController());
  if (way === 'history') {
    // The browser has changed the URL already, and a reload must find this visit there.
    lockUrl(true);
    followLink();
  }
  setMoving(true);
  document.body.setAttribute('aria-busy', 'true');
  underWay = downloadAndMove(url, way, signal)
    .catch(reportFailure)
    .then(() => {
      if (signal.aborted) return;
      underWay = undefined;
      document.body.removeAttribute('aria-busy');
      lockUrl(false);
      setMoving(false);
    });
  return underWay;
}
