import type { NeighborSlide } from '../../../base/picture/NeighborSlides.ts';
import type { PictureFacts } from '../../../base/picture/PictureEntry.ts';

/** The slide's `own` picture, the map, or the diagram. */
export type LiveView = 'own' | 'cluster' | 'application';

/** What a live slide draws at one moment. */
export interface LivePicture {
  readonly view: LiveView;
  readonly facts: PictureFacts;
  /** The earlier moment whose differences it marks. */
  readonly other?: PictureFacts | undefined;
  readonly neighbors?: readonly NeighborSlide[] | undefined;
  /** The user has changed the cluster, or sent a request. */
  readonly hasActed: boolean;
  /** What the last action has led to, as a sentence with markup. */
  readonly result?: string | undefined;
  /** What was drawn before that action. */
  readonly earlier?: PictureFacts | undefined;
  /** It still has the slide's remarks, beat and cards. */
  readonly isAsOnSlide: boolean;
}
