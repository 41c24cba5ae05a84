import { onAbort } from '../kubectl/client/onAbort.ts';

/** Returns a signal that aborts with the first of two. `AbortSignal.any` is too new for our browsers. */
export function eitherSignal(a: AbortSignal, b: AbortSignal): AbortSignal {
  const either = new AbortController();
  for (const signal of [a, b]) {
    if (signal.aborted) either.abort(signal.reason);
    const remove = onAbort(signal, () => either.abort(signal.reason));
    either.signal.addEventListener('abort', remove);
  }
  return either.signal;
}
