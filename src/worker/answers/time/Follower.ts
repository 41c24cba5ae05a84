import type { TimeAction } from '../../../protocol/overTime.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';
import type { TimeLog } from './record/TimeLog.ts';

/** What a picture shows. */
export type DrawnView = Omit<TimeView, 'progress'>;

/** Keeps the recording of one subject up to date with a cluster. */
export interface Follower {
  /** Changes whenever the cluster may have changed. */
  readonly position: string;
  /** Works for one slice at most. Returns the progress, which is 1 once it has caught up. */
  advance(): number;
  /** Is undefined until the beginning of the picture has been reached. */
  readonly log: TimeLog | undefined;
  /** Recent actions at which a picture can begin, if the past can be replayed. */
  readonly starts?: readonly TimeAction[];
  /** Returns the view that was kept of the present moment. */
  recall?(): DrawnView | undefined;
  /** Keeps the complete view of the present moment. */
  keep?(view: DrawnView): void;
}
