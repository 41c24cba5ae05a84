import { expect, it, vi } from 'vitest';
import type { Settings } from '../../base/link/readSettings.ts';
import { beginVisit } from './beginVisit.ts';
import type { VisitRow } from './PageStore.ts';
import type { Tab } from './tab.ts';

const browser = vi.hoisted(() => ({
  rows: [] as readonly VisitRow[],
  /** Visits of other open tabs. */
  held: [] as readonly string[],
  orders: [] as Record<string, unknown>[],
  removed: [] as readonly string[],
}));
vi.mock('./PageStore.ts', () => ({
  PageStore: {
    open: async () => ({
      visits: async () => browser.rows,
      files: async () => undefined,
      remove: async (ids: string[]) => void (browser.removed = ids),
    }),
  },
}));
vi.mock('./savePage.ts', () => ({ savePage: () => undefined }));
vi.mock('../../base/session/claim.ts', () => {
  const claim = async (id: string) => !browser.held.includes(id);
  return { claimFree: claim, claimOwn: claim, heldVisits: async () => new Set(browser.held) };
});
vi.mock('../../base/session/session.ts', () => ({
  session: {
    order: (order: { ask: string }) => {
      browser.orders.push(order);
      return order.ask === 'unkept' ? new Promise(() => undefined) : Promise.resolve();
    },
  },
}));

const row = (id: string, at: number, touched = true): VisitRow => ({
  id,
  at,
  touched,
  selected: '',
  history: [],
  namespaces: {},
});
const ROWS = [row('old', 1), row('newer', 2), row('untouched', 3, false)];
const NEW = expect.stringMatching(/^\d+-/);

interface Load {
  readonly search?: string;
  readonly tab?: Tab;
  readonly held?: readonly string[];
  readonly rows?: readonly VisitRow[];
  readonly type?: 'navigate' | 'reload';
  readonly shared?: boolean;
}

/** Loads the page and returns its visit, the visit that it resumes, and whether it starts a new cluster. */
async function load({
  search = '',
  tab,
  held = [],
  rows = ROWS,
  type = 'navigate',
  shared = false,
}: Load) {
  Object.assign(browser, { rows, held, orders: [], removed: [] });
  const sessionStorage = { getItem: () => JSON.stringify(tab), setItem: () => undefined };
  vi.stubGlobal('window', { sessionStorage, location: { search, hash: '' } });
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);
  await beginVisit({ scenario: 'small', seed: 1, paused: true, pace: 1 } as Settings, shared);
  const { visit, from } = browser.orders[0]!;
  return [visit, from, browser.orders.some((o) => o['ask'] === 'start')];
}

const own = { visit: 'old', link: '' };
const linked = { search: '?seed=5', tab: { visit: 'old', link: 'seed=5' } };

it.each<[string, Load, unknown[]]>([
  ['a new tab resumes the newest visit with changes', {}, ['newer', 'newer', false]],
  ['a new tab leaves the visit of an open tab alone', { held: ['newer'] }, ['old', 'old', false]],
  ['a tab resumes its own visit', { tab: own }, ['old', 'old', false]],
  ['a duplicated tab copies the visit', { tab: own, held: ['old'] }, [NEW, 'old', false]],
  [
    'a link that names a cluster starts it',
    { search: '?seed=5', tab: own },
    [NEW, undefined, true],
  ],
  ['the same link starts it again', linked, [NEW, undefined, true]],
  ['a reload of a link resumes', { ...linked, type: 'reload' }, ['old', 'old', false]],
  ['a shared run neither resumes nor starts', { tab: own, shared: true }, [NEW, undefined, false]],
])('%s', async (_, how, expected) => {
  expect(await load(how)).toEqual(expected);
});

it('keeps five visits of closed tabs; untouched and old ones are deleted first', async () => {
  const rows = [...ROWS, ...[4, 5, 6, 7, 8].map((at) => row(`v${at}`, at))];
  await load({ search: '?seed=5', rows, held: ['v8'] });
  expect(browser.removed).toEqual(['old', 'untouched']);
});
