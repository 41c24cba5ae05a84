import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { OriginPicture } from './OriginPicture.tsx';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';

/** The computer, the registry and the nodes at the end of a run. */
export function RunImage({
  picture,
  facts: origin,
  box,
  isAlone,
}: DrawingProps<ImageOrigin | undefined>) {
  if (!origin) return <Unpictured sentence={absentSentence(picture.subject)} />;
  return <OriginPicture origin={origin} room={box} isRun={!isAlone} isOnSlide={isAlone} />;
}
