import { onAbort } from './onAbort.ts';

/** Returns the result of a promise, or rejects as soon as the signal aborts. */
export function untilAborted<T>(
  signal: AbortSignal,
  work = new Promise<T>(() => undefined),
): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    const remove = onAbort(signal, abort);
    if (signal.aborted) abort();
    void work.then(resolve, reject).finally(remove);
  });
}
