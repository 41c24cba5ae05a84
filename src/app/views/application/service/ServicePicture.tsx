import type { ReactNode } from 'react';
import type { Finding } from '../../../../protocol/problems.ts';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { Scaled } from '../../../base/kit/Scaled.tsx';
import { Callout } from './Callout.tsx';
import { NarrowPicture, narrowSize } from './NarrowPicture.tsx';
import { croppedSize, WIDE, WidePicture } from './WidePicture.tsx';
import { seenAlong, type Way } from './wording.ts';
import './service.css';

/** At this scale the wide picture fits above a laptop's terminal. In a lower room it scrolls. */
const SCALE_MIN = 0.58;
const NARROW_SCALE_MAX = 1.2;

/** A narrower room shows one way at a time, px. */
export const WIDE_FROM = WIDE.width * 0.66;

interface Props {
  readonly access: ServiceAccess;
  readonly problems: readonly Finding[];
  readonly room: Size;
  /** The only way that is drawn; undefined for all of them. */
  readonly way: Way | undefined;
  readonly tools?: ReactNode;
  /** It leaves out the room for controls, and does not grow when a slide makes its room wider. */
  readonly isOnSlide?: boolean;
}

/** Draws who can reach a Service. Its controls appear only within `Actions`. */
export function ServicePicture({
  access,
  problems,
  room: { width, height },
  way,
  tools,
  isOnSlide,
}: Props) {
  const callout = <Callout access={seenAlong(access, way)} problems={problems} />;
  const wide = isOnSlide ? croppedSize(access) : WIDE;
  if (!way)
    return (
      <Scaled size={wide} box={{ width, height: Math.max(height, wide.height * SCALE_MIN) }}>
        <WidePicture {...{ access, callout, tools }} size={wide} />
      </Scaled>
    );
  const size = narrowSize(access, way);
  const scale = Math.min(isOnSlide ? 1 : NARROW_SCALE_MAX, width / size.width);
  return (
    <>
      {callout}
      <Scaled size={size} box={{ width, height: size.height * scale }}>
        <NarrowPicture {...{ access, way }} />
      </Scaled>
      {tools}
    </>
  );
}
