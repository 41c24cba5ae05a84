import { use } from 'react';
import { PLACES } from '../../../base/draw/fitPicture.ts';
import { PicturePlace } from '../../../base/draw/useFit.ts';
import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { OriginPicture } from './OriginPicture.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';

/** The computer, the registry and the nodes at the end of a run. */
export function RunImage({ facts: origin, box, isAlone }: DrawingProps<ImageOrigin>) {
  const hasRoom = use(PicturePlace) === PLACES.lesson || isAlone;
  return <OriginPicture origin={origin} room={box} isRun={!hasRoom} isOnSlide={hasRoom} />;
}
