import type { TimeRecording } from '../../../../../protocol/overTime.ts';
import type { CitedLane, TimeExplanation, TimeNote } from '../../../../../protocol/timeNotes.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import type { Medium } from '../../../comparison/RunHead.ts';

/** A span of one Pod's life that is drawn with its own axis. */
export type CloseUp = NonNullable<TimeExplanation['closeUp']>;

/** What the reader has chosen in the picture. Whatever is absent follows the explanation. */
export interface TimeChoice {
  /** The uid of the Pod that has lanes. */
  readonly pod?: string | undefined;
  /** Lanes of that Pod to show first, even if nothing happened in them. */
  readonly lanes?: readonly CitedLane[] | undefined;
  readonly closeUp?: CloseUp | 'closed' | undefined;
}

/** Everything that decides what the picture looks like. */
export interface TimeInput {
  readonly recording: TimeRecording;
  readonly explanation: TimeExplanation;
  /** The room, px. The picture fills the width, and is taller than this only if its rows need it. */
  readonly size: Size;
  /** Sets the smallest type. On a phone and on a slide, the close-up replaces the overview. */
  readonly medium: Medium;
  readonly choice: TimeChoice;
  /** Its notes are shortened however little room there is. A slide always must fit. */
  readonly mustFit?: boolean;
  /** It is a still above a text on a phone, with closer rows and shorter notes if it needs them. */
  readonly isLow?: boolean;
  /** It is one of two runs, which have fewer rows each. */
  readonly isCompared?: boolean;
  /** The uids of the Pods that keep their rows. If given, the others fold however few they are. */
  readonly unfolded?: readonly string[];
  /** The Pods that fold share one row, whatever their workloads and revisions. */
  readonly isMerged?: boolean;
}

/** The props of `TimePicture`. */
export interface TimePictureProps extends TimeInput {
  /** The clock is running, so the picture may trail the recording by a few frames. */
  readonly isGrowing?: boolean;
  readonly onChoice: (choice: TimeChoice) => void;
  /** Gets the event that the reader has moved to, as a sentence for the caption, and '' afterward. */
  readonly onAnnounce: (sentence: string) => void;
  /** The reader has clicked a note. */
  readonly onNote?: (note: TimeNote) => void;
}
