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

/** Forgets the previous demo. `follower` is that of the new one, once it takes commands. */
export function resetLiveSlide(follower?: PictureFollower): void {
  useLiveSlide.setState(follower ? { follower } : {}, true);
}

/** Sets what the live slide draws. */
export function setLivePicture(picture: LivePicture): void {
  useLiveSlide.setState({ picture });
}

/** Opens or closes the editor beside the picture. */
export function toggleLiveEditor(): void {
  useLiveSlide.setState(({ hasEditor }) => ({ hasEditor: !hasEditor }));
}
