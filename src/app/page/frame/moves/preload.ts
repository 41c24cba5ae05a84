// What the running page downloads before it is needed: the item of a link, the next item, and then the rest.
import { isFetching, fetchLate } from '../../../base/kit/fetchLate.ts';
import { isStyle, linkFile } from '../../../base/kit/linkFile.ts';
import { savesData, storeForOffline } from '../../../base/kit/offline.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { whenIdle } from '../../../base/kit/whenIdle.ts';
import { session } from '../../../base/session/session.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { linkOpened } from '../../../base/link/linkStore.ts';
import { isOpen, readOpenItem } from '../../../base/item/itemStore.ts';
import { isMoving } from '../../../base/item/OpenItem.ts';
import { useDrawing } from '../../../base/kit/drawn.ts';
import type { Item } from './Item.ts';
import type { Prepared } from './items.ts';
import { prepareItem } from './items.ts';
import { movedUrl } from './movedUrl.ts';

/** Scripts that are fetched together. */
const GROUP_SIZE = 12;

/** How long a busy page puts the next files off at most, ms. */
const PATIENCE_MS = 5000;

/** Delay while a slow page handles input, or fetches what the user has asked for, ms. */
const YIELD_MS = 500;

/** The time after the terminal's files in which a first command has the page to itself, ms. */
const FIRST_COMMAND_MS = 1000;

/** The time in which an item requests its own panels and pictures, ms. */
const SETTLE_MS = 1000;

let expected: { readonly href: string; readonly item: Promise<Prepared | undefined> } | undefined;

function releaseExpected(): void {
  void expected?.item.then((item) => item?.held.abort());
  expected = undefined;
}

/** Returns the item that was prepared for a URL. One for another URL is released. */
export async function takeExpected(url: URL): Promise<Prepared | undefined> {
  if (expected?.href !== url.href) releaseExpected();
  const item = expected?.item;
  expected = undefined;
  return item;
}

/** Prepares the item of a URL once the open one is drawn and the page is idle. A failure is left to the move. */
export function expectMove(to: string): () => void {
  const url = movedUrl(to, 'link');
  if (savesData() || handedIn().isBlock) return () => undefined;
  const stop = pageClock.every(YIELD_MS, () => {
    if (readOpenItem().item !== 'experiment' && !hasLinkLoaded) return;
    if (isBusy() || useDrawing.getState().waiting > 0) return;
    stop();
    if (expected?.href === url.href) return;
    releaseExpected();
    const item = fetchLate(() => prepareItem(url, false)).catch(() => undefined);
    void item.then((prepared) => prepared?.runAhead?.());
    expected = { href: url.href, item };
  });
  return () => {
    stop();
    if (expected?.href === url.href && !isMoving(readOpenItem())) releaseExpected();
  };
}

let hasLinkLoaded = false;

const isBusy = (): boolean => session.renders.yielding || isFetching();

/** Downloads what can wait until the worker has its code. Called once, with the first item that has a cluster. */
export async function preloadAfter({ loadShell }: Item): Promise<void> {
  await (loadShell
    ? session.loaded.then(() => fetchLate(() => loadShell())).catch(() => undefined)
    : session.started);
  // Without them, the system's own font has the syllables that the first picture does not need.
  import('../../../base/kit/hangul.css').catch(() => undefined);
  if (handedIn().isBlock) return;
  await session.loaded;
  if (loadShell) {
    await linkOpened;
    if (isOpen('lecture')) await (await import('../../lectures/lecturePlayer.ts')).slideReached();
  }
  hasLinkLoaded = true;
  pageClock.after(loadShell ? SETTLE_MS : 0, fetchRest);
}

/** What `tooling/build/lateFilesPlugin.ts` writes into the page. */
interface LateFiles {
  readonly parts: readonly string[];
  readonly terminalCount: number;
  readonly workers: readonly string[];
}

/** Puts a file into the browser's cache; resolves to whether it arrived. */
async function fillCache(file: string): Promise<boolean> {
  try {
    const response = await fetch(new URL(file, document.baseURI));
    await response.blob();
    return response.ok;
  } catch {
    return false;
  }
}

/** Fetches a part so that its first use needs no server; resolves to whether it loaded. */
function fetchPart(file: string): Promise<boolean> {
  // Safari before 17 fetches no scripts ahead.
  const canLink = isStyle(file) || document.createElement('link').relList.supports('modulepreload');
  return canLink ? linkFile(new URL(file, document.baseURI).href, 'low') : fillCache(file);
}

/** Splits parts into what is fetched together. Styles are one group: each arrival restyles the page. */
function groupsOf(parts: readonly string[]): string[][] {
  const scripts = parts.filter((file) => !isStyle(file));
  const groups = [parts.filter(isStyle)];
  while (scripts.length > 0) groups.push(scripts.splice(0, GROUP_SIZE));
  return groups;
}

async function fetchTerminal(files: readonly string[]): Promise<boolean[]> {
  const came = await Promise.all(files.map(fetchPart));
  await new Promise<void>((resolve) => pageClock.after(FIRST_COMMAND_MS, resolve));
  return came;
}

/**
 * Fetches what the first load left out, the terminal first, and one group after the other whenever
 * the page is idle. A page that was opened once keeps working fully without its server.
 */
function fetchRest(): void {
  // The development server lists none.
  const list = document.getElementById('late-files')?.textContent;
  if (!list || savesData()) return;
  const { parts, terminalCount, workers } = JSON.parse(list) as LateFiles;
  const jobs = [
    () => fetchTerminal(parts.slice(0, terminalCount)),
    ...groupsOf(parts.slice(terminalCount)).map((group) => () => Promise.all(group.map(fetchPart))),
    () => Promise.all(workers.map(fillCache)),
  ];
  const next = (): void => {
    // A stylesheet restyles the whole page, which would delay input.
    if (isBusy() || isMoving(readOpenItem())) return void pageClock.after(YIELD_MS, next);
    const job = jobs.shift();
    if (!job) return storeForOffline('./');
    // Browsers remember a failed script, so after a failure the service worker fetches the rest.
    const goOn = (came: boolean[]): void => (came.every(Boolean) ? next() : storeForOffline('./'));
    whenIdle(() => void job().then(goOn), PATIENCE_MS);
  };
  next();
}
