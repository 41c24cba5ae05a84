import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { vi } from 'vitest';
import { builtinEnvironments } from 'vitest/runtime';
import { fixLayout } from './fixedLayout.ts';
import { InProcessWorker } from './InProcessWorker.ts';

type Class<Instance> = new (...args: never[]) => Instance;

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
  track('BroadcastChannel', BroadcastChannel, (channel) => channel.close());
  track('Worker', InProcessWorker, (worker) => worker.terminate());
  return () => {
    // Ending one can begin another.
    for (const end of ends) end();
  };
}

/** Makes the globals those of a new window in a new browser. Returns a function that closes it. */
export async function openWindow(url: URL, size: { width: number; height: number }) {
  const { teardown } = await builtinEnvironments['happy-dom'].setup(globalThis, {
    happyDOM: { url: url.href, ...size },
  });
  const endActivity = trackActivity();
  fixLayout();
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
  // Browsers paint 60 frames a second. Happy DOM would paint as many as it can.
  vi.stubGlobal('requestAnimationFrame', (paint: FrameRequestCallback) =>
    setTimeout(() => paint(performance.now()), 16),
  );
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  // Happy DOM's `locks` is an empty string. The page works without locks, as it must without HTTPS.
  Reflect.deleteProperty(Object.getPrototypeOf(navigator), 'locks');
  return async (): Promise<void> => {
    endActivity();
    vi.unstubAllGlobals();
    await teardown(globalThis);
  };
}
