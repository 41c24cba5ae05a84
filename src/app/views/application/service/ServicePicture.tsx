import { type ReactNode, use } from 'react';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { Size } from '../../../base/kit/geometry.ts';
import { Callout, type CalloutProps } from './Callout.tsx';
import { causeOf } from './causeOf.ts';
import { NarrowPicture, narrowSizes } from './NarrowPicture.tsx';
import { croppedSize, lowLayout, LowPicture, WIDE, WidePicture } from './WidePicture.tsx';
import { seenAlong, type Way } from './wording.ts';
import './service.css';

const LABELS = { smallestText: 21, labelsGrow: true };
const NARROW_SCALE_MAX = 1.2;
/** The height that an upright slide keeps for the callout, px. */
const CALLOUT_HEIGHT = 100;

/** A narrower box shows one way at a time, px. */
export const WIDE_FROM = WIDE.width * 0.66;

interface Props extends CalloutProps {
  readonly box: Size;
  /** The only way that is drawn; undefined for all of them. */
  readonly way: Way | undefined;
  /** A slide names the way, so its closed doors are a part of its subject. */
  readonly isChosen?: boolean;
  readonly tools?: ReactNode;
  /** It leaves out the space for controls, is shown whole, and does not grow in a wider box. */
  readonly isCropped?: boolean;
}

/** Draws who can reach a Service. Its controls appear only within `Actions`. */
export function ServicePicture({ access, problems, box, way, ...props }: Props) {
  const { isChosen, tools, isCropped, Problem } = props;
  const callout = <Callout access={seenAlong(access, way)} {...{ problems, Problem }} />;
  const isWhole = !use(PicturePlace).scrolls || isCropped;
  if (way) {
    const scaleMax = isCropped ? 1 : NARROW_SCALE_MAX;
    const narrow = narrowSizes(access, way, isChosen).map((one) => ({
      ...one,
      ...LABELS,
      scaleMax,
    }));
    const height = isWhole ? box.height - (causeOf(access) ? CALLOUT_HEIGHT : 0) : Infinity;
    return (
      <>
        {callout}
        <PictureFrame box={{ ...box, height }} layouts={isCropped ? narrow : narrow.slice(0, 1)}>
          {({ layout }) => <NarrowPicture {...{ access, way }} height={layout.height} />}
        </PictureFrame>
        {tools}
      </>
    );
  }
  const size = isCropped ? croppedSize(access) : WIDE;
  const cause = causeOf(access);
  const { forward, entrance } = access.callers;
  // The band has no controls, only one Pod, and one row for an entrance or a tunnel.
  const mayBeLow = isCropped && cause?.id !== 'somePods' && !(forward && entrance);
  const layouts = [
    { ...size, ...LABELS, isLow: false },
    ...(mayBeLow ? [lowLayout(access, !!cause)] : []),
  ];
  return (
    <PictureFrame box={box} layouts={layouts}>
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
