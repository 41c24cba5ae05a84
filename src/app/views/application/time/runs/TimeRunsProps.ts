import type { TimeView } from '../../../../../protocol/timeAnswer.ts';
import type { TimeNote } from '../../../../../protocol/timeNotes.ts';
import type { TimeSettings } from '../../../../../protocol/timeSettings.ts';
import type { Medium, RunHead } from '../../../comparison/RunHead.ts';

/** The props of `TimeRuns`. */
export interface TimeRunsProps {
  /** One run or two. */
  readonly heads: readonly RunHead[];
  /** What each run has recorded so far. */
  readonly runs: readonly (Pick<TimeView, 'recording' | 'explanation'> | undefined)[];
  /** On a phone the picture takes the height that it needs. Otherwise it fills a flex column. */
  readonly medium: Medium;
  /** It takes the height that it needs on a laptop too. */
  readonly grows?: boolean;
  readonly table?: boolean | undefined;
  /** The row, the lane and the close-up with which the picture opens. */
  readonly row?: string | undefined;
  readonly lane?: TimeSettings['lane'] | undefined;
  readonly closeup?: string | undefined;
  /** Raising it starts the playback, and 0 stops it. */
  readonly plays?: number | undefined;
  readonly onPlayEnd?: (() => void) | undefined;
  /** Gets the played note or the event that the reader has moved to, as plain text, and '' afterward. */
  readonly onAnnounce?: ((sentence: string) => void) | undefined;
  /** Gets the shown notes in the order of their numbers, whenever their fields change. */
  readonly onNotes?: ((notes: readonly TimeNote[]) => void) | undefined;
  /** The reader has clicked a note. */
  readonly onNote?: ((note: TimeNote) => void) | undefined;
}
