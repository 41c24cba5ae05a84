import { useTranslation } from 'react-i18next';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { ServicePicture } from './ServicePicture.tsx';
import { lowLayout, LowPicture } from './WidePicture.tsx';
import { captionOf } from './wording.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';

/** The ways into a Service at the end of a run. */
export function RunService({
  picture,
  facts: access,
  box,
  size,
}: DrawingProps<ServiceAccess | undefined>) {
  const { t } = useTranslation('serviceAccess');
  if (!access) return <Unpictured sentence={absentSentence(picture.subject)} />;
  if (access.type === 'ExternalName')
    return <Unpictured sentence={captionOf(access, undefined, t)} />;
  if (size !== 'phone')
    return (
      <PictureFrame box={box} layouts={[lowLayout(access)]}>
        <LowPicture access={access} />
      </PictureFrame>
    );
  const way = access.callers.entrance ? 'entrance' : 'service';
  return <ServicePicture {...{ access, way }} problems={[]} room={box} />;
}
