import { setImmediate } from 'node:timers/promises';
import { IDBKeyRange } from 'fake-indexeddb';
import { vi } from 'vitest';
import { builtinEnvironments } from 'vitest/runtime';
import type { Databases } from './databases.ts';
import { createDatabases, openDatabases } from './databases.ts';
import { fixLayout } from './fixedLayout.ts';
import { InProcessWorker } from './InProcessWorker.ts';
import type { HistoryEntry } from './TabHistory.ts';
import { TabHistory } from './TabHistory.ts';

export interface Device {
  /** Below 901, the page has a phone's layout. */
  readonly width?: number;
  /** The height of every element. Some parts are shown only in a tall one. */
  readonly elementHeight?: number;
  readonly reducedMotion?: boolean;
}

/** What a page finds in its tab. */
export interface Tab {
  readonly navigation: 'navigate' | 'reload';
  readonly entries: readonly HistoryEntry[];
  readonly index: number;
  readonly local: Readonly<Record<string, string>>;
  readonly session: Readonly<Record<string, string>>;
  readonly databases: Databases;
}

type Class<Instance> = new (...args: never[]) => Instance;

/** Happy DOM would send real requests for the targets of links and frames. */
const NO_REQUESTS = {
  navigation: { disableChildFrameNavigation: true, disableChildPageNavigation: true },
};

/** Notes the timers, channels and workers that are created from now on. Returns a function that ends them, and all later ones. */
function trackActivity(): () => void {
  const ends: (() => void)[] = [];
  let note = (end: () => void): unknown => ends.push(end);
  for (const name of ['setTimeout', 'setInterval'] as const) {
    const start = globalThis[name];
    vi.stubGlobal(name, (callback: () => void, ms?: number) => {
      const timer = start(callback, ms);
      note(() => clearTimeout(timer));
      return timer;
    });
  }
  function track<T extends object>(name: string, Tracked: Class<T>, end: (one: T) => void): void {
    const construct: ProxyHandler<Class<T>>['construct'] = (_, args: never[]) => {
      const one = new Tracked(...args);
      note(() => end(one));
      return one;
    };
    vi.stubGlobal(name, new Proxy(Tracked, { construct }));
  }
  track('MessageChannel', MessageChannel, ({ port1 }) => port1.close());
  track('BroadcastChannel', BroadcastChannel, (channel) => {
    channel.close();
    // A write that was under way still tells the other tabs.
    channel.postMessage = () => undefined;
  });
  track('Worker', InProcessWorker, (worker) => worker.terminate());
  return () => {
    note = (end) => end();
    for (const end of ends.splice(0)) end();
  };
}

/** The browser has no other tab, so every lock is free. */
const LOCKS = {
  request: async (name: string, _: LockOptions, use: (lock: Lock) => unknown) =>
    use({ name, mode: 'exclusive' }),
  query: async (): Promise<LockManagerSnapshot> => ({ held: [] }),
};

function itemsOf(storage: Storage): Record<string, string> {
  return Object.fromEntries(Object.keys(storage).map((key) => [key, storage.getItem(key)!]));
}

/** Gives the window the history and storage of a tab. Returns a function that unloads the page, and returns what it leaves. */
async function enterTab(tab: Tab): Promise<() => Promise<Tab>> {
  const history = new TabHistory(tab.entries, tab.index);
  vi.stubGlobal('history', history);
  vi.stubGlobal('indexedDB', await createDatabases(tab.databases));
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
  for (const [key, text] of Object.entries(tab.local)) localStorage.setItem(key, text);
  for (const [key, text] of Object.entries(tab.session)) sessionStorage.setItem(key, text);
  Object.defineProperty(navigator, 'locks', { value: LOCKS });
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: tab.navigation } as never]);
  return async () => {
    const readDatabases = await openDatabases();
    for (const type of ['beforeunload', 'pagehide']) dispatchEvent(new Event(type));
    // The listeners begin their writes after a few promises.
    await setImmediate();
    const [local, session] = [itemsOf(localStorage), itemsOf(sessionStorage)];
    const left = { ...history.save(), local, session };
    return { ...left, navigation: 'reload', databases: await readDatabases() };
  };
}

/** Makes the globals those of a new window. */
export async function openWindow(tab: Tab, options: Device) {
  const url = tab.entries[tab.index]!.href;
  const { width = 1440, elementHeight = 640, reducedMotion } = options;
  const device = { prefersReducedMotion: reducedMotion ? 'reduce' : 'no-preference' };
  // Newer versions of Node.js have their own, which Vitest would not replace with the window's.
  for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name);
  const { teardown } = await builtinEnvironments['happy-dom'].setup(globalThis, {
    happyDOM: { url, width, height: 900, settings: { ...NO_REQUESTS, device } },
  });
  const endActivity = trackActivity();
  fixLayout(elementHeight);
  const unload = await enterTab(tab);
  // Browsers paint 60 frames a second. Happy DOM would paint as many as it can.
  vi.stubGlobal('requestAnimationFrame', (paint: FrameRequestCallback) =>
    setTimeout(() => paint(performance.now()), 16),
  );
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  // The page then prepares no next item, which would begin at a different moment on each machine.
  Object.assign(navigator, { connection: { saveData: true } });
  // React Flow follows a drag through the event's window, which Testing Library leaves out.
  for (const type of ['mousedown', 'mouseup'])
    addEventListener(
      type,
      (event) => Object.defineProperty(event, 'view', { value: window }),
      true,
    );
  async function close(): Promise<void> {
    endActivity();
    // What waits for an import or a transaction must go on now, and not in the next window.
    await vi.dynamicImportSettled();
    await (
      await openDatabases()
    )();
    await vi.dynamicImportSettled();
    vi.unstubAllGlobals();
    vi.mocked(performance.getEntriesByType).mockRestore();
    // The teardown removes only the window's own globals.
    Reflect.deleteProperty(globalThis, 'kubarium');
    await teardown(globalThis);
  }
  return { unload, close };
}
