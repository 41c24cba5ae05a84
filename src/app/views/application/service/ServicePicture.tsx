import { type ReactNode, use } from 'react';
import type { Finding } from '../../../../protocol/problems.ts';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { Size } from '../../../base/kit/geometry.ts';
import { Callout } from './Callout.tsx';
import { causeOf } from './causeOf.ts';
import { NarrowPicture, narrowSizes } from './NarrowPicture.tsx';
import { croppedSize, lowLayout, LowPicture, WIDE, WidePicture } from './WidePicture.tsx';
import { seenAlong, type Way } from './wording.ts';
import './service.css';

const LABELS = { smallestText: 21, labelsGrow: true };
const NARROW_SCALE_MAX = 1.2;
/** The room that an upright slide keeps for the callout, px. */
const CALLOUT_HEIGHT = 100;

/** A narrower room shows one way at a time, px. */
export const WIDE_FROM = WIDE.width * 0.66;

interface Props {
  readonly access: ServiceAccess;
  readonly problems: readonly Finding[];
  readonly room: Size;
  /** The only way that is drawn; undefined for all of them. */
  readonly way: Way | undefined;
  /** A slide names the way, so its closed doors are a part of its subject. */
  readonly isChosen?: boolean;
  readonly tools?: ReactNode;
  /** It leaves out the room for controls, and does not grow when a slide makes its room wider. */
  readonly isOnSlide?: boolean;
}

/** Draws who can reach a Service. Its controls appear only within `Actions`. */
export function ServicePicture({ access, problems, room, way, ...props }: Props) {
  const { isChosen, tools, isOnSlide } = props;
  const callout = <Callout access={seenAlong(access, way)} problems={problems} />;
  const isWhole = !use(PicturePlace).scrolls || isOnSlide;
  if (way) {
    const scaleMax = isOnSlide ? 1 : NARROW_SCALE_MAX;
    const narrow = narrowSizes(access, way, isChosen).map((one) => ({
      ...one,
      ...LABELS,
      scaleMax,
    }));
    const height = isWhole ? room.height - (causeOf(access) ? CALLOUT_HEIGHT : 0) : Infinity;
    return (
      <>
        {callout}
        <PictureFrame box={{ ...room, height }} layouts={isOnSlide ? narrow : narrow.slice(0, 1)}>
          {({ layout }) => <NarrowPicture {...{ access, way }} height={layout.height} />}
        </PictureFrame>
        {tools}
      </>
    );
  }
  const size = isOnSlide ? croppedSize(access) : WIDE;
  const cause = causeOf(access);
  const { forward, entrance } = access.callers;
  // The band has no controls, only one Pod, and one row for an entrance or a tunnel.
  const mayBeLow = isOnSlide && cause?.id !== 'somePods' && !(forward && entrance);
  const layouts = [
    { ...size, ...LABELS, isLow: false },
    ...(mayBeLow ? [lowLayout(access, !!cause)] : []),
  ];
  return (
    <PictureFrame box={room} layouts={layouts}>
      {({ layout }) =>
        layout.isLow ? (
          <LowPicture access={access} callout={cause && callout} />
        ) : (
          <WidePicture {...{ access, callout, tools, size }} />
        )
      }
    </PictureFrame>
  );
}
