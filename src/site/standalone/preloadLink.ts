// Requests the files of a link's destination while the page's own script is still downloading.

/** What `tooling/build/preloadPlugin.ts` makes of the table of destinations. */
declare const DOWNLOADS: {
  readonly destinations: readonly {
    readonly url: string;
    readonly code: readonly string[];
    /** By language. */
    readonly texts: Readonly<Record<string, readonly string[]>>;
    /** The worker's files that arrive while the page's scripts run. */
    readonly engine: readonly string[];
  }[];
  /** The ID and the file of each built-in lecture. */
  readonly lectures: readonly (readonly [string, string])[];
  /** The page's own script. */
  readonly main: string;
};

function parameterOf(name: string): string | undefined {
  const parts = window.location.href.split(/[?&#;]/);
  return parts.find((part) => part.startsWith(`${name}=`))?.slice(name.length + 1);
}

function storedLanguage(): string | null {
  try {
    return window.localStorage.getItem('kubarium.language');
  } catch {
    return null;
  }
}

/** Chooses the language as `readSettings.ts` does. */
function languageAmong(known: readonly string[]): string {
  const wanted = [parameterOf('lang'), storedLanguage(), navigator.language.split('-')[0]];
  return wanted.find((id) => id && known.includes(id)) ?? 'en';
}

/** Resolves when a file has arrived or failed. */
function preloadFile(file: string): Promise<unknown> {
  // The cache is enough for the worker's own code, which the page must not spend time compiling.
  if (/\/(runW|w)orker-/.test(file))
    return fetch(file)
      .then((response) => response.arrayBuffer())
      .catch(() => undefined);
  const link = document.createElement('link');
  const isStyle = file.endsWith('.css');
  link.rel = isStyle ? 'preload' : 'modulepreload';
  if (isStyle) link.as = 'style';
  link.crossOrigin = '';
  link.fetchPriority = 'low';
  link.href = new URL(file, document.baseURI).href;
  document.head.append(link);
  return new Promise((resolve) => {
    for (const type of ['load', 'error']) link.addEventListener(type, resolve);
  });
}

async function preloadLink(): Promise<void> {
  // An embed starts only when it is seen, and the others have no worker.
  if (['embed', 'live', 'real'].some((name) => parameterOf(name) !== undefined)) return;
  const { destinations, lectures, main } = DOWNLOADS;
  const { search, hash } = window.location;
  const { code, texts, engine } = destinations.find(({ url }) =>
    new RegExp(url).test(search + hash),
  )!;
  const own = lectures.flatMap(([id, file]) => (id === parameterOf('lecture') ? file : []));
  await Promise.all(
    [main, ...own, ...texts[languageAmong(Object.keys(texts))]!, ...code].map(preloadFile),
  );
  await Promise.all(engine.map(preloadFile));
}

void preloadLink();
