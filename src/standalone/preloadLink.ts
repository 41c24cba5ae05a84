// Requests the code for the course page or one of its items while the page's own script is still downloading.

/** The files for each kind of link, which `build/classLinkPlugin.ts` defines. */
declare const LINK_FILES: Readonly<Record<'lesson' | 'lecture' | 'experiment', readonly string[]>>;

/** A page that shows its text before its cluster starts. Its texts are listed by language. */
interface TextPage {
  readonly code: readonly string[];
  readonly texts: Readonly<Record<string, readonly string[]>>;
}

declare const TEXT_FILES: Readonly<Record<'article' | 'course', TextPage>> & {
  /** The ID and the file of each built-in lecture. */
  readonly lectures: readonly (readonly [string, string])[];
  /** The page's own script, and the files that the worker needs to start a cluster. */
  readonly main: string;
  readonly engine: readonly string[];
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
function filesOfPage({ code, texts }: TextPage): readonly string[] {
  const wanted = [parameterOf('lang'), storedLanguage(), navigator.language.split('-')[0]];
  return [...texts[wanted.find((id) => id && Object.keys(texts).includes(id)) ?? 'en']!, ...code];
}

/** Resolves when a file has arrived or failed. */
function preloadFile(file: string): Promise<unknown> {
  // The cache is enough for the worker's own code, which the page must not spend time compiling.
  if (file.includes('/runWorker-'))
    return fetch(file)
      .then((response) => response.arrayBuffer())
      .catch(() => undefined);
  const link = document.createElement('link');
  const isStyle = file.endsWith('.css');
  link.rel = isStyle ? 'preload' : 'modulepreload';
  if (isStyle) link.as = 'style';
  link.crossOrigin = '';
  link.fetchPriority = 'low';
  // Vite recognizes an existing preload by its absolute URL.
  link.href = new URL(file, document.baseURI).href;
  document.head.append(link);
  return new Promise((resolve) => {
    for (const type of ['load', 'error']) link.addEventListener(type, resolve);
  });
}

/** Returns the files of the page's URL in groups, each of which waits for the one before it. */
function filesOfLink(): readonly (readonly string[])[] {
  const has = (name: string): boolean => parameterOf(name) !== undefined;
  const { article, course, lectures, main, engine } = TEXT_FILES;
  // An embed starts only when it is seen.
  if (has('embed')) return [];
  if (has('experiment')) return [LINK_FILES.experiment];
  if (has('lecture')) {
    const own = lectures.flatMap(([id, file]) => (id === parameterOf('lecture') ? file : []));
    // The engine begins to arrive while an article's scripts run.
    return parameterOf('read') === '1'
      ? [[main, ...own, ...filesOfPage(article)], engine]
      : [[...own, ...LINK_FILES.lecture]];
  }
  if (window.location.hash.startsWith('#course=') && !has('lesson')) return [filesOfPage(course)];
  if (['lesson', 'course', 'exam'].some(has)) return [LINK_FILES.lesson];
  return parameterOf('panel') === 'lessons' ? [filesOfPage(course)] : [];
}

async function preloadLink(): Promise<void> {
  for (const files of filesOfLink()) await Promise.all(files.map(preloadFile));
}

void preloadLink();
