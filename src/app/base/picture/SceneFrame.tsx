import type { ReactNode } from 'react';
import { LegibleType } from '../draw/shapes.tsx';
import type { DrawingProps } from './PictureEntry.ts';

const LEGIBLE_PX = { phone: 12, page: 14, slide: 20 };

interface Props extends Pick<DrawingProps<unknown>, 'size'> {
  /** The sentence of the beat that is playing. Without one, nothing is animated. */
  readonly caption?: ReactNode;
  readonly children: ReactNode;
}

/** The box of a drawing that scales itself to its parent. */
export function SceneFrame({ size, caption, children }: Props) {
  return (
    <div className="run-scene" data-resting={caption ? undefined : ''}>
      <div className="run-scene-stage">
        <LegibleType value={LEGIBLE_PX[size]}>{children}</LegibleType>
      </div>
      <output data-id="scene/beat">{caption}</output>
    </div>
  );
}
