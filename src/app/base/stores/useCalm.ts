import { startTransition, useEffect, useState } from 'react';
import { onSeconds } from './onSeconds.ts';

/**
 * Returns `read`'s result, refreshed about once per second while the clock runs and on every frame
 * while it is paused. Use it for long lists that change with every frame. `read` must be a stable
 * function.
 */
export function useCalm<T>(read: () => T): T {
  const [value, setValue] = useState(read);
  useEffect(() => {
    const look = (): void => startTransition(() => setValue(read));
    look();
    return onSeconds(look);
  }, [read]);
  return value;
}
