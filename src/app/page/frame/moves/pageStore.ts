import type { ReactNode } from 'react';
import { create } from 'zustand';
import type { Settings } from '../../../base/link/readSettings.ts';

interface Page {
  /** Those of the URL with which the cluster has started. */
  readonly settings: Settings | undefined;
  /** Takes the place of the frame and its overlays. */
  readonly own: ReactNode;
}

export const usePage = create<Page>(() => ({
  settings: undefined,
  own: undefined,
}));

/** Changes what fills the window. */
export function setPage(change: Partial<Page>): void {
  usePage.setState(change);
}
