import { afterEach, expect, it, vi } from 'vitest';

const SCOPE = 'https://school.invalid/';
const SOURCE = './serviceWorker.ts';

type Stored = Map<string, Map<string, Response>>;

afterEach(() => void vi.unstubAllGlobals());

/** Runs an event in the worker of a version, whose script the server has only if `isWhole`. */
async function dispatch(stored: Stored, version: string, event: string, isWhole = true) {
  const listeners = new Map<string, (e: object) => void>();
  const done = async (): Promise<void> => undefined;
  vi.stubGlobal('BUILD', {
    version,
    entry: 'main.js',
    files: ['main.js'],
    pages: ['docs/missing.html'],
    onUse: [],
  });
  vi.stubGlobal('self', {
    registration: { scope: SCOPE },
    addEventListener: listeners.set.bind(listeners),
    skipWaiting: done,
    clients: { claim: done },
  });
  vi.stubGlobal('fetch', async (path: string) =>
    path === 'index.html'
      ? new Response('main.js', { headers: { 'content-type': 'text/html' } })
      : new Response('', { status: isWhole ? 200 : 404 }),
  );
  vi.stubGlobal('caches', {
    keys: async () => [...stored.keys()],
    delete: async (name: string) => stored.delete(name),
    match: async (path: string, { cacheName = '' }) => stored.get(cacheName)?.get(path),
    async open(name: string) {
      const cache = stored.get(name) ?? new Map<string, Response>();
      stored.set(name, cache);
      return { put: async (path: string, response: Response) => cache.set(path, response) };
    },
  });
  await import(/* @vite-ignore */ `${SOURCE}?${version}-${event}`);
  await new Promise((waitUntil) => listeners.get(event)!({ waitUntil }));
}

it('keeps the last whole version for open tabs, also after installations that did not end', async () => {
  const stored: Stored = new Map();
  const versions = () => [...stored.keys()].map((name) => name.split(' ').at(-1));
  for (const version of ['1', '2']) await dispatch(stored, version, 'install');
  await expect(dispatch(stored, 'failed', 'install', false)).rejects.toThrow('main.js is missing');
  expect(versions()).toEqual(['1', '2']);
  stored.set(`kubarium ${SCOPE} interrupted`, new Map());
  for (const event of ['install', 'activate']) await dispatch(stored, '3', event);
  expect(versions()).toEqual(['2', '3']);
});
