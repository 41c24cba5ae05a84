/** The views of the map, in the order of their tabs. `frame/MapView.tsx` has their components. */
export const VIEWS = ['cluster', 'application', 'traffic'] as const;

export type ViewId = (typeof VIEWS)[number];

/** Returns what names a view's tab and panel in the DOM. The strip of what users get already has `traffic`. */
export function domName(id: string): string {
  return id === 'traffic' ? 'traffic-view' : id;
}
