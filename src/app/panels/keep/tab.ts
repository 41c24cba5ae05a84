import type { Address } from '../../base/link/address.ts';
import { encodeParameters, queryParameters, linkSteps } from '../../base/link/address.ts';

const KEY = 'kubarium.visit';

/** A tab's state that survives a reload. */
export interface Tab {
  /** Its visit. */
  readonly visit: string;
  /** The cluster that its URL named; a different one begins a new visit. */
  readonly link: string;
  /** The links that its page has left. A reload that began before a move still loads one of them. */
  readonly trail?: readonly string[] | undefined;
  /** A visit that it left and can go back to. */
  readonly other?: string;
  /** The visit that could not be read in full, of which its own is a copy. */
  readonly unread?: string | undefined;
  /** The user has just chosen its visit. */
  readonly isChosen?: boolean;
  /** The visit that it had until the user deleted it. The next page removes it. */
  readonly deleted?: string;
}

/** URL parameters that select a specific cluster. */
const NAMES = ['scenario', 'nodes', 'seed', 'lesson', 'course', 'exam'];

/** Returns the part of a URL that selects a cluster, or ''. */
export function linkOf(address: Address): string {
  const q = queryParameters(address.search);
  return (
    NAMES.flatMap((n) => (q.has(n) ? [`${n}=${q.get(n)}`] : [])).join('&') +
    encodeParameters(linkSteps(address))
  );
}

export function readTab(): Tab | undefined {
  try {
    return JSON.parse(window.sessionStorage.getItem(KEY) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores the tab's state. Without `sessionStorage`, each load begins a new visit. */
export function writeTab(tab: Tab): void {
  try {
    window.sessionStorage.setItem(KEY, JSON.stringify(tab));
  } catch {
    return;
  }
}

let hasOwnUrl = false;

/** Records a URL that the page itself changed, so that the visit continues. */
export function followLink(): void {
  hasOwnUrl = true;
  const tab = readTab();
  const link = linkOf(window.location);
  if (tab && tab.link !== link)
    writeTab({ ...tab, link, trail: [...new Set(tab.trail).add(tab.link)] });
}

/** Returns whether the page has come to its URL by itself, as from an experiment, which begins no visit. */
export function hasMoved(): boolean {
  return hasOwnUrl;
}

/** Returns whether the page was reloaded, rather than opened by a link or a typed URL. */
export function isReload(): boolean {
  const [entry] = performance.getEntriesByType('navigation');
  return (entry as PerformanceNavigationTiming | undefined)?.type !== 'navigate';
}

/** Returns whether the page was reloaded at a link that it had left. Entering steps also reloads it, but for a new cluster. */
export function isReloadBehind({ trail = [] }: Tab, link: string): boolean {
  return trail.includes(link) && isReload() && linkSteps(window.location).length === 0;
}

/** Returns whether the user has just asked for a new cluster at a URL that names none. */
export function isStartingOver(): boolean {
  const tab = readTab();
  return (tab?.other ?? tab?.deleted) !== undefined && linkOf(window.location) === '';
}
