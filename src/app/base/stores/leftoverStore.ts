import { create } from 'zustand';

/** The keys of the objects that were applied from a file, still exist, and are no longer in any file. */
export const useLeftovers = create<readonly string[]>(() => []);

/** Replaces those keys, unless they are the same. */
export function setLeftovers(keys: readonly string[]): void {
  if (keys.join() !== useLeftovers.getState().join()) useLeftovers.setState(keys, true);
}
