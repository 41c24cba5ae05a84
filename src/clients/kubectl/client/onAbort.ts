const handlers = new WeakMap<AbortSignal, Set<() => void>>();

/**
 * Calls a handler when a signal aborts, and returns the function that removes it. The handlers of a
 * signal share one listener, because Node prints a warning at the eleventh.
 */
export function onAbort(signal: AbortSignal | undefined, handler: () => void): () => void {
  if (!signal) return () => undefined;
  const own = handlers.get(signal) ?? new Set();
  if (!handlers.has(signal)) {
    handlers.set(signal, own);
    signal.addEventListener('abort', () => own.forEach((call) => call()));
  }
  own.add(handler);
  return () => void own.delete(handler);
}
