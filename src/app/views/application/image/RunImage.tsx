import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { OriginPicture } from './OriginPicture.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';

/** The computer, the registry and the nodes at the end of a run. */
export function RunImage({ facts: origin, place, isAlone }: DrawingProps<ImageOrigin>) {
  const hasHeading = !isAlone && (place.scrolls || place.hasLargeText === true);
  return <OriginPicture origin={origin} box={place.box} hasHeading={hasHeading} />;
}
