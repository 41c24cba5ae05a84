import { create } from 'zustand';

/** A failed code download: the server stopped, has a newer version, or is unreachable. */
export class LateError extends Error {
  readonly code = 'NotLoaded';
  /** The same code has failed before. Most browsers remember a failed import until a reload. */
  readonly isRepeated: boolean;

  constructor(cause: unknown, isRepeated: boolean) {
    const why = cause instanceof Error ? cause.message : String(cause);
    super(`part of the page could not be fetched: ${why}`, { cause });
    this.isRepeated = isRepeated;
  }
}

/** A fault that waits for the visitor's answer: try again, where that is possible, or close. */
export interface LateFault {
  readonly error: unknown;
  readonly canRetry: boolean;
  /** What the visitor had clicked. */
  readonly clicked: Element | null;
  readonly answer: (again: boolean) => void;
}

export const useLateFault = create<{ readonly fault: LateFault | undefined }>(() => ({
  fault: undefined,
}));

/** Counts the user's requests to try again. Each one applies to all the parts that are missing. */
export const useRetries = create(() => 0);

/** Makes every missing part of the page fetch its code again. */
export function retryMissingParts(): void {
  useRetries.setState((count) => count + 1, true);
}

const failed = new WeakSet<() => unknown>();
let fetching = 0;

/** Fetches code and its stylesheets with a dynamic import; rejects with a `LateError` on failure. */
export async function fetchLate<T>(load: () => Promise<T>): Promise<T> {
  fetching++;
  try {
    return await load();
  } catch (cause) {
    const isRepeated = failed.has(load);
    failed.add(load);
    throw new LateError(cause, isRepeated);
  } finally {
    fetching--;
  }
}

/** Returns whether code is being fetched. */
export function isFetching(): boolean {
  return fetching > 0;
}

let clicked: Element | null = null;

/** Notes what was clicked last: a fault is explained there. */
export function rememberClick(e: Event): void {
  const at = e.target instanceof Element ? e.target : null;
  if (!at?.closest('.fault')) clicked = at?.closest('button, [data-id]') ?? at;
}

function ask(error: unknown, canRetry: boolean): Promise<boolean> {
  useLateFault.getState().fault?.answer(false);
  return new Promise((resolve) => {
    const answer = (again: boolean): void => {
      useLateFault.setState({ fault: undefined });
      if (again) retryMissingParts();
      resolve(again);
    };
    useLateFault.setState({ fault: { error, canRetry, clicked, answer } });
  });
}

/**
 * Fetches code for what a visitor clicked. A failure is explained there, and may be tried again;
 * resolves to undefined once the visitor has closed the explanation.
 */
export async function fetchClicked<T>(load: () => Promise<T>): Promise<T | undefined> {
  for (;;) {
    try {
      return await fetchLate(load);
    } catch (error) {
      if (!(await ask(error, true))) return undefined;
    }
  }
}

/** Reports that a part of the page is missing. Parts that fail together share one notice. */
export function reportMissingPart(error: unknown): void {
  if (!useLateFault.getState().fault?.canRetry) void ask(error, true);
}

/** Shows that code could not be fetched, and offers a reload. */
export function reportUnloaded(error: unknown): void {
  void ask(error, false);
}

/** Closes the notice about this error, once a retry has succeeded. */
export function closeUnloaded(error: string): void {
  const { fault } = useLateFault.getState();
  if (fault?.error === error) fault.answer(false);
}

/** Explains a failed import that did not go through `fetchLate`: `importWithFiles` reports them all. */
export function onPreloadError(event: Event): void {
  if (fetching === 0) reportUnloaded((event as Event & { payload?: unknown }).payload);
}
