import { create } from 'zustand';

/**
 * Why the browser does not keep something: site data is blocked, there is no room left, or what was
 * kept cannot be read.
 */
export type StorageProblem = 'forbidden' | 'full' | 'damaged';

/** The problems that the page shows, until the visitor closes the notice. */
export const useStorageProblems = create<readonly StorageProblem[]>(() => []);

const reported = new Set<StorageProblem>();

/** Shows a notice in the page; each problem is shown once a visit. */
export function reportStorage(problem: StorageProblem): void {
  if (reported.has(problem)) return;
  reported.add(problem);
  useStorageProblems.setState((shown) => [...shown, problem], true);
}

/** Returns the problem behind an error that `localStorage` or IndexedDB threw. */
export function storageProblemOf(error: unknown): StorageProblem {
  const name = error instanceof Error ? error.name : '';
  return /Quota/.test(name) ? 'full' : 'forbidden';
}

/** `localStorage` that never throws: a failure is reported, and the page goes on without it. */
export const storage = {
  /** Returns null when there is nothing under the key, or the browser forbids reading. */
  read(key: string): string | null {
    try {
      return window.localStorage.getItem(key);
    } catch (error) {
      reportStorage(storageProblemOf(error));
      return null;
    }
  },

  /** Returns the JSON value under a key; undefined when there is none or it is damaged. */
  readJson(key: string): unknown {
    const text = storage.read(key);
    if (text === null) return undefined;
    try {
      return JSON.parse(text) as unknown;
    } catch {
      reportStorage('damaged');
      return undefined;
    }
  },

  /** Returns whether the text was kept. */
  write(key: string, text: string): boolean {
    try {
      window.localStorage.setItem(key, text);
      return true;
    } catch (error) {
      reportStorage(storageProblemOf(error));
      return false;
    }
  },

  remove(key: string): void {
    try {
      window.localStorage.removeItem(key);
    } catch (error) {
      reportStorage(storageProblemOf(error));
    }
  },
};
