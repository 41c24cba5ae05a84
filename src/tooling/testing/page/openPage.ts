import type { Root } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';
import type { Kubarium } from '../../../protocol/Kubarium.ts';
import { forgetPage } from '../pageModules.ts';
import { currentUser } from './actions.ts';
import type { Device, Tab } from './openWindow.ts';
import { openWindow } from './openWindow.ts';
import type { HistoryEntry } from './TabHistory.ts';

interface Options extends Device {
  /** The entries of `localStorage`. */
  readonly stored?: Readonly<Record<string, string>>;
  /** Returns the text of a file that the page requests. By default, no file is found. */
  readonly serve?: (url: string, options?: RequestInit) => string | undefined;
  /** If false, the page is returned while its link still runs, or waits for an answer. */
  readonly waits?: boolean;
}

/** Captions do not wait for a reader. */
const NO_READING = { 'kubarium.reading': '{"speed":"none"}' };

/** `window.kubarium`. Its clock waits for the page, so that it neither overtakes a click nor is overtaken. */
const kubarium = new Proxy({} as Kubarium, {
  get(_, name: keyof Kubarium) {
    if (name !== 'advance' && name !== 'pause') return window.kubarium[name];
    return async (...values: [string]) => {
      await window.kubarium.shown();
      const result = await window.kubarium[name](...values);
      await window.kubarium.shown();
      return result;
    };
  },
});

interface Page {
  readonly options: Options;
  readonly unload: () => Promise<Tab>;
  readonly close: () => Promise<void>;
}

let open: Page | undefined;

async function loadPage(tab: Tab, options: Options) {
  const { serve, waits = true } = options;
  await open?.close();
  const { unload, close: closeWindow } = await openWindow(tab, options);
  const { createRoot } = vi.mocked(await import('react-dom/client'));
  const errors = vi.spyOn(console, 'error').mockClear();
  async function close(): Promise<void> {
    open = undefined;
    for (const { value } of createRoot.mock.results) (value as Root).unmount();
    createRoot.mockClear();
    await closeWindow();
    forgetPage();
    expect(errors.mock.calls).toEqual([]);
  }
  open = { options, unload, close };
  onTestFinished(() => open?.close());
  vi.stubGlobal('fetch', async (url: string | URL, init?: RequestInit) => {
    const text = serve?.(String(url), init);
    return new Response(text, { status: text === undefined ? 404 : 200 });
  });
  document.body.innerHTML = '<div id="root"></div>';
  await import('../../../main.tsx');
  // The page of an experiment has no `window.kubarium`.
  if (waits) await window.kubarium?.ready;
  return { kubarium, user: currentUser() };
}

/**
 * Opens the whole page at a URL, as on a first visit, and resolves once its link has run. An error
 * on the console fails the test, and an uncaught one the run. The page closes when the test ends
 * or opens another.
 */
export function openPage(path: string, options: Options = {}) {
  const entries = [{ href: new URL(path, 'http://127.0.0.1/').href, state: null }];
  const local = { ...NO_READING, ...options.stored };
  return loadPage(
    { navigation: 'navigate', entries, index: 0, local, session: {}, databases: new Map() },
    options,
  );
}

/**
 * Reloads the open page. The next one gets a copy of the storage, which the old one cannot reach.
 * @param begunAt The entry at which the browser began the reload, if the page has left it since.
 */
export async function reloadPage(begunAt?: HistoryEntry) {
  const { unload, options } = open!;
  const tab = await unload();
  return loadPage(
    begunAt ? { ...tab, entries: tab.entries.with(tab.index, begunAt) } : tab,
    options,
  );
}
