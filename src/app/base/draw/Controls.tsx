import { type PropsWithChildren, use } from 'react';
import { PicturePlace } from './Place.ts';

/** Shows its children only in a place that has controls. */
export function Controls({ children }: PropsWithChildren) {
  return use(PicturePlace).hasControls && children;
}
