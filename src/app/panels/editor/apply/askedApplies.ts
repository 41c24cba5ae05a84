import { create } from 'zustand';
import { usePlayback } from '../../../base/stores/playback.ts';

/** The Applies that were asked for and have not ended, and the root of the story before the last one. */
export const useAskedApplies = create<{
  readonly count: number;
  readonly rootBefore?: number | undefined;
}>(() => ({ count: 0 }));

/** Counts an Apply from the press on, when its code or its file may still be downloading. */
export async function whileAsked<T>(apply: () => Promise<T>): Promise<T> {
  const rootBefore = usePlayback.getState().story?.root;
  useAskedApplies.setState(({ count }) => ({ count: count + 1, rootBefore }));
  try {
    return await apply();
  } finally {
    useAskedApplies.setState(({ count }) => ({ count: count - 1 }));
  }
}
