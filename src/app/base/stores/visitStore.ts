import { create } from 'zustand';

/** The state of the note about the previous visit. */
interface Visit {
  /** When the restored clusters were last written, ms; 0 for new clusters. */
  readonly restored: number;
  /** Clusters of another visit that can be gone back to, and when they were written last. */
  readonly other: { readonly id: string; readonly at: number } | undefined;
  /** The visitor has read it. */
  readonly closed: boolean;
  /** Stores the page's own things at once. */
  readonly save: () => Promise<void>;
  /** Gives a new worker the stored clusters, paused. Undefined where nothing is stored. */
  readonly resume: (() => Promise<void>) | undefined;
}

export const useVisit = create<Visit>(() => ({
  restored: 0,
  other: undefined,
  closed: false,
  save: () => Promise.resolve(),
  resume: undefined,
}));
