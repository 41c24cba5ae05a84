import type { Address } from '../link/address.ts';
import { encodeParameters, stepsOf } from '../link/address.ts';

const KEY = 'kubarium.visit';

/** What a tab remembers of itself when it is loaded anew. */
export interface Tab {
  /** Its visit. */
  readonly visit: string;
  /** What its address named then: another one begins another visit. */
  readonly link: string;
  /** A visit that it left and can go back to. */
  readonly other?: string;
}

/** Words of an address that ask for a certain cluster. */
const NAMES = ['scenario', 'seed', 'lesson', 'course', 'exam'];

/** What an address asks for; '' when it asks for nothing. */
export function linkOf(address: Address): string {
  const q = new URLSearchParams(address.search);
  return (
    NAMES.flatMap((n) => (q.has(n) ? [`${n}=${q.get(n)}`] : [])).join('&') +
    encodeParameters(stepsOf(address))
  );
}

/** Returns a random id. Pages without HTTPS have no `crypto.randomUUID`. */
export function newId(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

export function readTab(): Tab | undefined {
  try {
    return JSON.parse(window.sessionStorage.getItem(KEY) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

/** Without a memory of its own the tab begins a new visit each time. */
export function writeTab(tab: Tab): void {
  try {
    window.sessionStorage.setItem(KEY, JSON.stringify(tab));
  } catch {
    return;
  }
}

/** The address now names what the visitor chose in the page: the visit goes on. */
export function followLink(): void {
  const tab = readTab();
  if (tab) writeTab({ ...tab, link: linkOf(window.location) });
}

/** The page was loaded anew by the browser, and not by a link or a typed address. */
export function isReload(): boolean {
  const [entry] = performance.getEntriesByType('navigation');
  return (entry as PerformanceNavigationTiming | undefined)?.type !== 'navigate';
}
