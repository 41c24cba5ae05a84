import { readOpenItem, send } from '../../../base/item/itemStore.ts';
import type { Move } from '../../../base/item/OpenItem.ts';
import { fetchClicked, fetchLate } from '../../../base/kit/fetchLate.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { classifyUrl } from '../../../base/link/destinations.ts';
import type { Settings } from '../../../base/link/readSettings.ts';
import { session } from '../../../base/session/session.ts';
import { requestBoots, startCluster } from '../startCluster.ts';
import { loadMove } from './effects.ts';
import type { Prepared } from './items.ts';
import { items, prepareItem, replaceItem } from './items.ts';
import { moveTo } from './moveTo.ts';
import { setPage } from './pageStore.ts';

/** The first render waits this long at most for the browser's database, ms. */
const HEAD_START_MS = 1500;

/** The first render is one long task: answers of the database would wait behind it, and the boot behind them. */
function headStart(settings: Settings): Promise<unknown> {
  const patience = new Promise<void>((resolve) => pageClock.after(HEAD_START_MS, resolve));
  return Promise.race([startCluster(settings), session.ordered, patience]);
}

/** The browser loads no page for another fragment, which can contain an item. */
function followFragment(event: Event): void {
  if (classifyUrl(window.location).isInFragment) void moveTo(window.location.href, 'fragment');
  // A shared run or a link's steps must not reach the cluster behind an experiment.
  else if (readOpenItem().item === 'experiment') event.stopImmediatePropagation();
}

/** Opens the item of the URL that has loaded the page. Resolves when the page can be rendered. */
export async function openPage(settings: Settings, texts: Promise<void>): Promise<void> {
  const url = new URL(window.location.href);
  const { destination, name, needsCluster } = classifyUrl(url);
  const move: Move = { url, to: destination, way: 'load', isLookup: false };
  const isPage = settings.embed === '';
  const isTextFirst = isPage && !needsCluster;
  const show = async (): Promise<Prepared> => {
    await texts;
    const prepared = await prepareItem(url, true);
    replaceItem(prepared);
    await prepared.show?.();
    return prepared;
  };
  window.addEventListener('hashchange', followFragment);
  if (destination === 'experiment')
    return void (await Promise.all([send({ type: 'requested', move }), show()]));
  // If that fails, the second attempt explains why.
  const shown = isTextFirst ? await fetchLate(() => show()).catch(() => undefined) : undefined;
  // An embed must be drawn before its item asks for a panel.
  const turn = destination === 'course' && !isPage ? session.started : requestBoots(settings);
  const item = turn.then(() => shown ?? fetchClicked(show));
  items.set(move, item);
  setPage({ settings });
  const entered = send({ type: 'requested', move });
  // An item can then be left without the server.
  if (name !== '')
    entered
      .then(() => session.loaded)
      .then(() => fetchLate(() => loadMove()))
      .catch(() => undefined);
  await Promise.all([isPage && !isTextFirst && headStart(settings), texts]);
}
