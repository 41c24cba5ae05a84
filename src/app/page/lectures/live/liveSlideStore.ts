import { create } from 'zustand';
import type { LivePicture } from './LivePicture.ts';
import type { PictureFollower } from './PictureFollower.ts';

/** The live demo on a slide. It waits here while its slide is shown unchanged. */
export interface LiveSlideState {
  /** Is set once the cluster takes commands. */
  readonly follower?: PictureFollower;
  readonly picture?: LivePicture;
  readonly hasEditor?: boolean;
}

/** The state of the newest live demo. */
export const useLiveSlide = create<LiveSlideState>(() => ({}));
