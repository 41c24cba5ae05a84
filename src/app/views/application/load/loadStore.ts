import { create } from 'zustand';
import type { EndlessLoad } from '../../../../protocol/load.ts';
import { keepUnchanged } from '../keepUnchanged.ts';
import type { Flow } from './flows.ts';

interface LoadState {
  /** The moment of the numbers, µs. */
  readonly now: number;
  /** The cluster's load, while it runs and for a while afterwards. */
  readonly load: EndlessLoad | undefined;
  /** Both are empty while causes are hidden. */
  readonly flows: readonly Flow[];
  /** Per cent, by Pod. */
  readonly shares: Readonly<Record<string, number>>;
}

export const NO_LOAD: LoadState = { now: 0, load: undefined, flows: [], shares: {} };

export const useLoad = create<LoadState>(() => NO_LOAD);

/** Shows new numbers. Parts that did not change keep their identity. */
export function showLoad(load: LoadState): void {
  useLoad.setState((old) => keepUnchanged(old, load), true);
}

/** Removes the numbers when they are no longer followed. */
export function clearLoad(): void {
  useLoad.setState(NO_LOAD, true);
}
