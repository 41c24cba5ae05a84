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

/** Shows the map by zone, which has no search, or a list. */
export function showLargeView(view: LargeView['view'], search: string): void {
  useLargeView.setState({ view, search: view === 'zones' ? '' : search });
}

/** Sets the text that the lists are searched for. */
export function searchLargeView(search: string): void {
  useLargeView.setState({ search });
}

/** Sets the map's step of zoom. */
export function zoomLargeView(zoom: number): void {
  useLargeView.setState({ zoom });
}
