import type { ReactNode } from 'react';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import type { Size } from '../../base/kit/geometry.ts';
import './objects.css';

const LAYOUTS = [
  { width: 0, height: 0, smallestText: 20, scaleMax: 1.4, fills: 'content' },
] as const;

interface Props {
  readonly box: Size;
  /** The moment that is drawn. */
  readonly at: number;
  readonly children: ReactNode;
}

/** The ground of a picture of objects. */
export function ObjectsBox({ box, at, children }: Props) {
  return (
    <PictureFrame box={box} layouts={LAYOUTS} about={`${at}`}>
      <div className="objects-box">{children}</div>
    </PictureFrame>
  );
}
