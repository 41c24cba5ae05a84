import { isStyle, linkFile } from './linkFile.ts';

/** All built files lie in one folder, so their relative names are unique. */
const urls = new Map<string, string>();

/** Runs an `import()` of the built page: requests all its files at once, and waits for its styles. */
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
  try {
    // A retry must not meet a request that is about to fail.
    const requests = files.map(request);
    await Promise.allSettled(requests);
    await Promise.all(requests);
    return await load();
  } catch (error) {
    window.dispatchEvent(Object.assign(new Event('vite:preloadError'), { payload: error }));
    throw error;
  }
}
