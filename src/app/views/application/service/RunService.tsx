import { useTranslation } from 'react-i18next';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { ServicePicture, WIDE_FROM } from './ServicePicture.tsx';
import { lowLayout, LowPicture } from './WidePicture.tsx';
import { captionOf } from './wording.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import { isUnbounded } from '../../../base/draw/Place.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { ServiceFields } from './traits.ts';
import type { Finding } from '../../../../protocol/problems.ts';

/** A lower box has no space for the callout and the port-forwards, px. */
const WHOLE_FROM = 400;

/** Who can reach a Service, and the cluster's problems. */
export interface ServiceFacts {
  readonly access: ServiceAccess;
  readonly problems: readonly Finding[];
}

/** The ways into a Service at the end of a run. */
export function RunService({
  picture,
  facts: { access, problems },
  place,
  isAlone,
}: DrawingProps<ServiceFacts, ServiceFields>) {
  const { t } = useTranslation('serviceAccess');
  const { box } = place;
  const hasPane = !place.scrolls && !place.hasLargeText;
  if (access.type === 'ExternalName')
    return <Unpictured sentence={captionOf(access, undefined, t)} />;
  const isNarrow = isUnbounded(place) || ((isAlone || hasPane) && box.width < WIDE_FROM);
  if (!isNarrow && !isAlone && box.height < WHOLE_FROM)
    return (
      <PictureFrame box={box} layouts={[lowLayout(access)]}>
        <LowPicture access={access} />
      </PictureFrame>
    );
  const way = picture.choices?.way ?? (access.callers.entrance ? 'entrance' : 'service');
  return (
    <ServicePicture
      {...{ access, problems }}
      way={isNarrow ? way : undefined}
      isChosen={picture.choices?.way !== undefined}
      box={box}
      isCropped={isAlone || !isUnbounded(place)}
    />
  );
}
