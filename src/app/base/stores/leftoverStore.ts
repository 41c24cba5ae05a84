import { create } from 'zustand';
import { shallow } from 'zustand/shallow';

/** The keys of the objects that were applied from a file, still exist, and are no longer in any file. */
export const useLeftovers = create<readonly string[]>(() => []);

/** Replaces those keys, unless they are the same. */
export function setLeftovers(keys: readonly string[]): void {
  if (keys.join() !== useLeftovers.getState().join()) useLeftovers.setState(keys, true);
}

/** The texts that a writing lesson's folder had when its tasks began. Their objects come from a file too. */
export const useEarlierTexts = create<readonly string[]>(() => []);

/** Replaces those texts, unless they are the same. */
export function setEarlierTexts(texts: readonly string[]): void {
  if (!shallow(texts, useEarlierTexts.getState())) useEarlierTexts.setState(texts, true);
}
