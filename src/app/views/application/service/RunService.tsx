import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { ServicePicture, WIDE_FROM } from './ServicePicture.tsx';
import { lowLayout, LowPicture } from './WidePicture.tsx';
import { captionOf } from './wording.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { pin } from '../../../base/kit/pinnable.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { isUnbounded } from '../../../base/draw/Place.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { ServiceFields } from './traits.ts';

/** A lower box has no room for the callout and the port-forwards, px. */
const WHOLE_FROM = 400;

/** The callout takes its number from the store. */
const pinsOf = (problems: ReturnType<typeof useProblems.getState>) => [pin(useProblems, problems)];

/** The ways into a Service at the end of a run. */
export function RunService({
  picture,
  facts: access,
  place,
  isAlone,
}: DrawingProps<ServiceAccess, ServiceFields>) {
  const { t } = useTranslation('serviceAccess');
  const { value: found } = useAsked({ ask: 'followedProblems' }, 0);
  const problems = useMemo(() => (found === 'unexamined' ? [] : (found ?? [])), [found]);
  const pins = useMemo(() => pinsOf(problems), [problems]);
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
    <Pinned pins={pins}>
      <ServicePicture
        {...{ access, problems }}
        way={isNarrow ? way : undefined}
        isChosen={picture.choices?.way !== undefined}
        room={box}
        isOnSlide={isAlone || !isUnbounded(place)}
      />
    </Pinned>
  );
}
