import type { NoteTone } from '../../../protocol/timeNotes.ts';

/** Where runs are shown, which sets the size of their text. */
export type Medium = 'laptop' | 'phone' | 'slide';

/** What is written above the picture of a run, in the page's language. */
export interface RunHead {
  /** By default two runs are Before and After, and a single one has no name. */
  readonly name?: string | undefined;
  /** What sets this run apart: `preStop sleeps 5 s`. */
  readonly setting: string;
  readonly isCode?: boolean | undefined;
  readonly outcome?: { readonly tone: NoteTone; readonly text: string } | undefined;
  /** The results of all seeds: `8–17 in 5 runs`. */
  readonly range?: string | undefined;
  /** Its range overlaps that of the other run. */
  readonly isUnclear?: boolean | undefined;
  /** From 0 to 1. Below 1, the run is still being computed. */
  readonly progress?: number | undefined;
  /** Why the run has no result. */
  readonly error?: string | undefined;
}

/** The height of a run's heading, px. It is fixed, so that a picture does not move when a result arrives. */
export const HEAD_HEIGHT: Readonly<Record<Medium, number>> = { laptop: 44, phone: 50, slide: 40 };

/** Returns whether a run is still being computed. */
export const isComputing = ({ progress = 1, error }: RunHead): boolean => progress < 1 && !error;
