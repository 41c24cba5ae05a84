import { useSyncExternalStore } from 'react';
import { keyName } from './keyName.ts';
import { edits } from './keys.ts';

/** Returns the name of the first of an action's keys that the focused field leaves to it, or ''. */
export function useKeyName(keys: readonly string[], where: Window = window): string {
  return useSyncExternalStore(
    (changed) => {
      const listening = new AbortController();
      for (const type of ['focusin', 'focusout'])
        where.addEventListener(type, changed, { signal: listening.signal });
      return () => listening.abort();
    },
    () => keyName(keys.find((key) => !edits(key, where.document.activeElement)) ?? ''),
  );
}
