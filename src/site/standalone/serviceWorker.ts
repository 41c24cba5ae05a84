// Keeps the page usable offline. The build emits this file as sw.js; it cannot import anything.

/** Written by the build: a hash of the page, its entry script, and the files to store now or on use. */
declare const BUILD: {
  version: string;
  entry: string;
  files: readonly string[];
  /** The manual, and the articles. */
  pages: readonly string[];
  onUse: readonly string[];
};

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;

/** Copies of the page in several folders of a host have separate caches. */
const CACHE_PREFIX = `kubarium ${scope} `;
const CACHE = CACHE_PREFIX + BUILD.version;
const INDEX = 'index.html';

/** How long the network may take before the stored page is shown, ms. */
const NETWORK_WAIT_MS = 4000;

/** The build's names below `assets` contain a hash of the content, so a stored copy is always current. */
const isHashed = (path: string): boolean => /^assets\/[^/]+-[\w-]{8}\.\w+$/.test(path);

/** Some hosts answer a missing file with their start page and status 200. */
function isFile(path: string, response: Response): boolean {
  const html = response.headers.get('content-type')?.includes('text/html') === true;
  return response.status === 200 && html === path.endsWith('.html');
}

async function download(path: string): Promise<Response> {
  if (isHashed(path)) {
    const stored = (await caches.match(path)) ?? (await fetch(path, { cache: 'force-cache' }));
    // The browser's cache also keeps an earlier error response.
    if (isFile(path, stored)) return stored;
  }
  const response = await fetch(path, { cache: 'no-cache' });
  if (!isFile(path, response)) throw new Error(`${path} is missing`);
  return response;
}

/** Makes a new response, because a redirected one must not answer a navigation. The policy is in the HTML. */
const htmlResponse = (html: string): Response =>
  new Response(html, { headers: { 'content-type': 'text/html' } });

async function storePage(cache: Cache, path: string): Promise<void> {
  const html = await (await download(path)).text();
  const isStartPage = html.includes(BUILD.entry);
  if (!isStartPage) await cache.put(path, htmlResponse(html));
}

/** Returns the page at a path. Some hosts remove `.html` from their URLs. */
function pageAt(path: string): string | undefined {
  return [path, path + INDEX, `${path}.html`].find((file) => BUILD.pages.includes(file));
}

/** The start page is stored last. */
async function isWhole(cacheName: string): Promise<boolean> {
  return (await caches.match(INDEX, { cacheName })) !== undefined;
}

/** Stores a whole version. After a failure the previous version stays in use. */
async function install(): Promise<void> {
  const html = await (await download(INDEX)).text();
  if (!html.includes(BUILD.entry)) throw new Error(`${INDEX} belongs to another version`);
  const cache = await caches.open(CACHE);
  try {
    await Promise.all(BUILD.files.map(async (path) => cache.put(path, await download(path))));
  } catch (error) {
    if (!(await isWhole(CACHE))) await caches.delete(CACHE);
    throw error;
  }
  // The product works offline even if a host leaves out the manual.
  await Promise.allSettled(BUILD.pages.map((path) => storePage(cache, path)));
  await cache.put(INDEX, htmlResponse(html));
  await worker.skipWaiting();
}

async function oldCaches(): Promise<string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE);
}

/** Deletes old versions but the last whole one, from which open tabs may still load code. */
async function activate(): Promise<void> {
  const old = await oldCaches();
  const last = (await Promise.all(old.map(isWhole))).lastIndexOf(true);
  await Promise.all(old.filter((_, i) => i !== last).map((name) => caches.delete(name)));
  await worker.clients.claim();
}

async function cacheFirst(event: FetchEvent, path: string): Promise<Response> {
  const stored = await caches.match(path);
  if (stored) return stored;
  const response = await fetch(event.request);
  if (isFile(path, response)) {
    const copy = response.clone();
    event.waitUntil(caches.open(CACHE).then((cache) => cache.put(path, copy)));
  }
  return response;
}

/** Answers from the last version, whose open tabs still load code. Stores nothing. */
async function lastVersionFirst(request: Request, path: string): Promise<Response> {
  for (const cacheName of await oldCaches()) {
    const stored = await caches.match(path, { cacheName });
    if (stored) return stored;
  }
  return fetch(request);
}

async function networkFirst(request: Request, path: string): Promise<Response> {
  const network = fetch(request, { cache: 'no-cache' });
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, NETWORK_WAIT_MS));
  const response = await Promise.race([network.catch(() => undefined), late]);
  if (response && response.status < 500) return response;
  return (await caches.match(path, { cacheName: CACHE })) ?? network;
}

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(activate()));

// Only files of this build and the last are answered. All other requests, such as /api, go to the network.
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const path = request.url.slice(scope.length).replace(/[?#].*/, '');
  const isOwn = BUILD.files.includes(path) || BUILD.onUse.includes(path);
  const page = pageAt(path);
  if (isHashed(path))
    event.respondWith(isOwn ? cacheFirst(event, path) : lastVersionFirst(request, path));
  else if (isOwn) event.respondWith(networkFirst(request, path));
  else if (page) event.respondWith(networkFirst(request, page));
  else if (path === 'docs')
    event.respondWith(fetch(request).catch(() => Response.redirect(`${scope}docs/`)));
  else if (request.mode === 'navigate' && (path === '' || path === INDEX)) {
    event.respondWith(networkFirst(request, INDEX));
  }
});
