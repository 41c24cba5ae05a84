import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { vi } from 'vitest';
import { builtinEnvironments } from 'vitest/runtime';
import { fixLayout } from './fixedLayout.ts';
import { InProcessWorker } from './InProcessWorker.ts';

export interface Device {
  /** Below 901, the page has a phone's layout. */
  readonly width?: number;
  /** The height of every element. Some parts are shown only in a tall one. */
  readonly elementHeight?: number;
  readonly reducedMotion?: boolean;
}

type Class<Instance> = new (...args: never[]) => Instance;

/** Happy DOM would send real requests for the targets of links and frames. */
const NO_REQUESTS = {
  navigation: { disableChildFrameNavigation: true, disableChildPageNavigation: true },
};

/** Notes the timers, channels and workers that are created from now on. Returns a function that ends them. */
function trackActivity(): () => void {
  const ends: (() => void)[] = [];
  for (const name of ['setTimeout', 'setInterval'] as const) {
    const start = globalThis[name];
    vi.stubGlobal(name, (callback: () => void, ms?: number) => {
      const timer = start(callback, ms);
      ends.push(() => clearTimeout(timer));
      return timer;
    });
  }
  function track<T extends object>(name: string, Tracked: Class<T>, end: (one: T) => void): void {
    const construct: ProxyHandler<Class<T>>['construct'] = (_, args: never[]) => {
      const one = new Tracked(...args);
      ends.push(() => end(one));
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
    // Ending one can begin another.
    for (const end of ends) end();
  };
}

/** Makes the globals those of a new window in a new browser. Returns a function that closes it. */
export async function openWindow(url: URL, options: Device) {
  const { width = 1440, elementHeight = 640, reducedMotion } = options;
  const device = { prefersReducedMotion: reducedMotion ? 'reduce' : 'no-preference' };
  const { teardown } = await builtinEnvironments['happy-dom'].setup(globalThis, {
    happyDOM: { url: url.href, width, height: 900, settings: { ...NO_REQUESTS, device } },
  });
  const endActivity = trackActivity();
  fixLayout(elementHeight);
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
  // Browsers paint 60 frames a second. Happy DOM would paint as many as it can.
  vi.stubGlobal('requestAnimationFrame', (paint: FrameRequestCallback) =>
    setTimeout(() => paint(performance.now()), 16),
  );
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  // Happy DOM's `locks` is an empty string. The page works without locks, as it must without HTTPS.
  Reflect.deleteProperty(Object.getPrototypeOf(navigator), 'locks');
  // The page then prepares no next item, which would begin at a different moment on each machine.
  Object.assign(navigator, { connection: { saveData: true } });
  // React Flow follows a drag through the event's window, which Testing Library leaves out.
  for (const type of ['mousedown', 'mouseup'])
    addEventListener(
      type,
      (event) => Object.defineProperty(event, 'view', { value: window }),
      true,
    );
  return async (): Promise<void> => {
    endActivity();
    vi.unstubAllGlobals();
    await teardown(globalThis);
  };
}
