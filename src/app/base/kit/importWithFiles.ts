import i18next from 'i18next';
import { loadTexts } from './loadTexts.ts';
import { isStyle, linkFile } from './linkFile.ts';

/** All built files lie in one folder, so their relative names are unique. */
const urls = new Map<string, string>();

/** How `tooling/build/textsPlugin.ts` lists a namespace among the files. */
const TEXTS = /(\w+)\.texts$/;

/** Runs an `import()` of the built page: requests all its files at once, and waits for its styles and texts. */
export async function importWithFiles<T>(
  load: () => Promise<T>,
  files: readonly string[] = [],
  importer?: string,
): Promise<T> {
  const request = async (file: string): Promise<void> => {
    if (!urls.has(file)) urls.set(file, new URL(file, importer).href);
    const url = urls.get(file)!;
    const arrival = linkFile(url);
    if (isStyle(url) && !(await arrival)) throw new Error(`Failed to fetch the stylesheet ${url}`);
  };
  const loadCode = async (): Promise<T> => {
    // A retry must not meet a request that is about to fail.
    const requests = files.filter((file) => !TEXTS.test(file)).map(request);
    await Promise.allSettled(requests);
    await Promise.all(requests);
    return load();
  };
  try {
    const namespaces = files.flatMap((file) => TEXTS.exec(file)?.[1] ?? []);
    const [code] = await Promise.all([loadCode(), loadTexts(i18next.language, namespaces)]);
    return code;
  } catch (error) {
    window.dispatchEvent(Object.assign(new Event('vite:preloadError'), { payload: error }));
    throw error;
  }
}
