/** Real time after which a check or a step of the start is ended. */
const LIMIT_S = 60;

/** A command has reached the time limit. */
export class TimeLimitError extends Error {}

/** Runs work with a signal that is also aborted after a time limit. Rejects when it was aborted. */
export async function withTimeLimit<T>(
  name: string,
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
  seconds = LIMIT_S,
): Promise<T> {
  signal.throwIfAborted();
  const limit = new AbortController();
  const abort = (): void =>
    limit.abort(new TimeLimitError(`did not end within ${seconds} s: ${name}`));
  const timer = setTimeout(abort, seconds * 1000);
  signal.addEventListener('abort', abort);
  try {
    const result = await work(limit.signal);
    limit.signal.throwIfAborted();
    return result;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
  }
}
