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

/** Says that the clusters were restored, as written at this time, ms. */
export function markRestored(restored: number): void {
  useVisit.setState({ restored });
}

/** Offers the way back to another visit's clusters. */
export function offerOtherVisit(other: Visit['other']): void {
  useVisit.setState({ other });
}

/** Closes the note. */
export function closeVisitNote(): void {
  useVisit.setState({ closed: true });
}

/** Sets how the page's own things are stored. */
export function saveVisitWith(save: Visit['save']): void {
  useVisit.setState({ save });
}

/** Sets how a new worker gets the stored clusters. */
export function resumeVisitWith(resume: () => Promise<void>): void {
  useVisit.setState({ resume });
}
