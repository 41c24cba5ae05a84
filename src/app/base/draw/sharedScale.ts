import { createContext, use, useLayoutEffect, useMemo, useState } from 'react';

interface Shared {
  readonly least: number;
  /** Adds the scale that a picture needs. Returns how to take it back. */
  readonly need: (scale: number) => () => void;
}

/** Gives compared pictures one scale, so that only what has changed looks different. */
export const SharedScale = createContext<Shared | undefined>(undefined);

/** Returns the value for `SharedScale`. */
export function useLeastScale(): Shared {
  const [needs, setNeeds] = useState<readonly { scale: number }[]>([]);
  const [need] = useState(() => (scale: number) => {
    const own = { scale };
    setNeeds((all) => [...all, own]);
    return () => setNeeds((all) => all.filter((one) => one !== own));
  });
  const least = Math.min(...needs.map(({ scale }) => scale));
  return useMemo(() => ({ least, need }), [least, need]);
}

/** Returns a picture's own scale, or the smaller one of a picture that it is compared with. */
export function useSharedScale(own: number, isShared: boolean): number {
  const shared = use(SharedScale);
  const { least = own, need } = (isShared && shared) || {};
  useLayoutEffect(() => {
    return need?.(own);
  }, [need, own]);
  return Math.min(own, least);
}
