import { use } from 'react';
import { IsCopied } from '../../../base/stores/motion.ts';
import { stepsOf } from './steps.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { PathPicture } from './PathPicture.tsx';
import type { PathProps } from './PathProps.ts';
import { PLANS } from './plans.ts';
import type { BeatProps } from '../../../base/picture/SceneFacts.ts';

/** Returns the most detailed arrangement that fits a box, or else the one that shrinks least. */
function sizeIn({ width, height }: Size) {
  const scaleOf = (plan: Size): number => Math.min(width / plan.width, height / plan.height);
  if (scaleOf(PLANS.slide) * PLANS.slide.type.note >= PLANS.large.type.note) return 'slide';
  return scaleOf(PLANS.wide) > scaleOf(PLANS.upright) ? 'wide' : 'upright';
}

/** The path through the client's node, with or without a request. */
export function RunPath({ facts, beat, box, size }: Omit<BeatProps<PathProps>, 'other'>) {
  const { request, later } = facts;
  // In a still picture, the addresses of the response would hide the way to the Pod.
  const rests = use(IsCopied) && request && stepsOf(request, later)[beat]?.kind === 'reply';
  return (
    <PathPicture
      {...facts}
      beat={rests ? Infinity : beat}
      size={size === 'phone' && box.width < PLANS.wide.width ? 'upright' : sizeIn(box)}
    />
  );
}
