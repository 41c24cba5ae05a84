import { createContext } from 'react';
import type { PictureFacts } from './PictureEntry.ts';

/** The picture of a slide, and that of the slide before it if the two are compared. */
export interface NeighborSlide {
  readonly own: PictureFacts;
  readonly other: PictureFacts | undefined;
}

/** The consecutive slides, including the one that is drawn, whose pictures may share a layout. */
export const NeighborSlides = createContext<readonly NeighborSlide[] | undefined>(undefined);
