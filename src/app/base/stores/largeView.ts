import { create } from 'zustand';

/** The views of a large cluster: the map by zone, and lists. */
export const LARGE_VIEWS = ['zones', 'workloads', 'pods', 'nodes', 'all'] as const;

interface LargeView {
  readonly view: (typeof LARGE_VIEWS)[number];
  readonly search: string;
  /** Steps of zoom; at 0 all nodes fit. */
  readonly zoom: number;
}

export const useLargeView = create<LargeView>(() => ({ view: 'zones', search: '', zoom: 0 }));
