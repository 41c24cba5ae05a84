import type { Pace } from '../../../protocol/Pace.ts';

/** The cluster, pace and file to which an activity returns. */
export interface Home {
  readonly profile: string;
  readonly pace: Pace;
  readonly playing: boolean;
  readonly file: number;
}

export const DEFAULT_HOME: Home = { profile: 'lab', pace: 'story', playing: true, file: 0 };
