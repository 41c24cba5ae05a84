import { isFetching } from '../../base/kit/fetchLate.ts';
import { savesData, storeForOffline } from '../../base/kit/offline.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { whenIdle } from '../../base/kit/whenIdle.ts';
import { session } from '../../base/session/session.ts';
import { fillCache, lateFiles } from './lateFiles.ts';

/** Scripts that are fetched together. */
const GROUP_SIZE = 12;

/** How long a busy page puts the next files off at most, ms. */
const PATIENCE_MS = 5000;

/** Delay while a slow page handles input, or fetches what the user has asked for, ms. */
const YIELD_MS = 500;

/** The time after the terminal's files in which a first command has the page to itself, ms. */
const FIRST_COMMAND_MS = 1000;

const isStyle = (file: string): boolean => file.endsWith('.css');

/** Returns a `<link>` that fetches a stylesheet, or a script without running it. */
function linkTo(file: string): HTMLLinkElement {
  const link = document.createElement('link');
  link.rel = isStyle(file) ? 'stylesheet' : 'modulepreload';
  link.crossOrigin = '';
  link.fetchPriority = 'low';
  link.href = new URL(file, document.baseURI).href;
  return link;
}

function hasStylesheet(url: string): boolean {
  const links = document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]');
  return [...links].some(({ href }) => href === url);
}

/** Fetches a part so that its first use needs no server; resolves to whether it loaded. */
async function fetchPart(file: string): Promise<boolean> {
  const link = linkTo(file);
  // Once a stylesheet is linked twice, Chromium restyles the page and reloads its fonts for every new link.
  if (isStyle(file) && hasStylesheet(link.href)) return true;
  // Safari before 17 fetches no scripts ahead.
  if (!link.relList.supports(link.rel)) return fillCache(file);
  return new Promise((resolve) => {
    link.addEventListener('load', () => resolve(true));
    link.addEventListener('error', () => {
      link.remove();
      resolve(false);
    });
    document.head.append(link);
  });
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
export function fetchRest(): void {
  const files = lateFiles();
  if (!files || savesData()) return;
  const { parts, terminalCount, workers } = files;
  const jobs = [
    () => fetchTerminal(parts.slice(0, terminalCount)),
    ...groupsOf(parts.slice(terminalCount)).map((group) => () => Promise.all(group.map(fetchPart))),
    () => Promise.all(workers.map(fillCache)),
  ];
  const next = (): void => {
    // A stylesheet restyles the whole page, which would delay input.
    if (session.pictures.yielding || isFetching()) return void pageClock.after(YIELD_MS, next);
    const job = jobs.shift();
    if (!job) return storeForOffline('./');
    // Browsers remember a failed script, so after a failure the service worker fetches the rest.
    const goOn = (came: boolean[]): void => (came.every(Boolean) ? next() : storeForOffline('./'));
    whenIdle(() => void job().then(goOn), PATIENCE_MS);
  };
  next();
}
