import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { OriginPicture } from './OriginPicture.tsx';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';

/** The full picture is legible in a room of at least this size, px. */
const FULL_FROM = { width: 830, height: 500 };

/** The computer, the registry and the nodes at the end of a run. */
export function RunImage({
  picture,
  facts: origin,
  box,
  size,
}: DrawingProps<ImageOrigin | undefined>) {
  if (!origin) return <Unpictured sentence={absentSentence(picture.subject)} />;
  const isSmall = box.width < FULL_FROM.width || box.height < FULL_FROM.height;
  return <OriginPicture origin={origin} room={box} isLow={size !== 'phone' && isSmall} />;
}
