import { use } from 'react';
import { IsCopied } from '../../../base/stores/motion.ts';
import { stepsOf } from './steps.ts';
import { PathPicture } from './PathPicture.tsx';
import type { PathProps } from './PathProps.ts';
import type { BeatProps } from '../../../base/picture/SceneFacts.ts';

/** The path through the client's node, with or without a request. */
export function RunPath({ facts, beat }: Omit<BeatProps<PathProps>, 'other'>) {
  const { request, later } = facts;
  // In a still picture, the addresses of the response would hide the way to the Pod.
  const rests = use(IsCopied) && request && stepsOf(request, later)[beat]?.kind === 'reply';
  return <PathPicture {...facts} beat={rests ? Infinity : beat} size="slide" />;
}
