import { fetchClicked, fetchLate } from '../../../base/kit/fetchLate.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { DESTINATIONS, destinationOf, namesCoursePage } from '../../../base/link/destinations.ts';
import type { Settings } from '../../../base/link/readSettings.ts';
import { session } from '../../../base/session/session.ts';
import { requestBoots, startCluster } from '../startCluster.ts';
import { enterFirstItem } from './enterItem.ts';
import type { Item } from './Item.ts';
import { moveTo, waitBeforeMoves } from './moveTo.ts';
import { prepareItem } from './preload.ts';
import { replaceItem } from './release.ts';

/** The first render waits this long at most for the browser's database, ms. */
const HEAD_START_MS = 1500;

/** The first render is one long task: answers of the database would wait behind it, and the boot behind them. */
function headStart(settings: Settings): Promise<unknown> {
  const patience = new Promise<void>((resolve) => pageClock.after(HEAD_START_MS, resolve));
  return Promise.race([startCluster(settings), session.ordered, patience]);
}

/** The browser loads no page for another fragment, which can contain an item. */
function followFragment(event: Event): void {
  const { hash, href } = window.location;
  if (/^#(?:experiment|lecture|lesson|course)=/.test(hash)) void moveTo(href, 'fragment');
  // A shared run or a link's steps must not reach the cluster behind an experiment.
  else if (destinationOf(window.location) === 'experiment') event.stopImmediatePropagation();
}

/** Opens the item of the URL that has loaded the page. Resolves when the page can be rendered. */
export async function openPage(settings: Settings, texts: Promise<void>): Promise<void> {
  const url = new URL(window.location.href);
  const name = destinationOf(url);
  const { cluster } = DESTINATIONS[name];
  const isPage = settings.embed === '';
  const isTextFirst = isPage && cluster === 'later' && (name !== 'course' || namesCoursePage(url));
  const show = async (): Promise<Item> => {
    await texts;
    const item = await prepareItem(url, true);
    replaceItem(item.held);
    await item.show?.();
    return item;
  };
  window.addEventListener('hashchange', followFragment);
  if (cluster === 'never') return void (await show());
  // If that fails, the second attempt explains why.
  const shown = isTextFirst ? await fetchLate(() => show()).catch(() => undefined) : undefined;
  // An embed must be drawn before its item asks for a panel.
  const turn = name === 'course' && !isPage ? session.started : requestBoots(settings);
  const item = turn.then(() => shown ?? fetchClicked(show));
  waitBeforeMoves(enterFirstItem(settings, item, 'load'));
  await Promise.all([isPage && !isTextFirst && headStart(settings), texts]);
}
