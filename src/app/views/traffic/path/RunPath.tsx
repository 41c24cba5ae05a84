import { use } from 'react';
import { IsCopied } from '../../../base/draw/IsCopied.ts';
import { stepsOf } from './steps.ts';
import { PathPicture } from './PathPicture.tsx';
import type { PathProps } from './PathProps.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';

/** The path of a request through the client's node. */
export function RunPath({ facts, beat, run }: SceneProps<PathProps>) {
  const { request, later } = facts;
  // In a run's result, the addresses of the response would hide the way to the Pod.
  const rests = use(IsCopied) && run && request && stepsOf(request, later)[beat]?.kind === 'reply';
  return <PathPicture {...facts} beat={rests ? Infinity : beat} size="slide" />;
}

/** The path to a Service before any request. */
export function RestingPath({ facts }: { readonly facts: PathProps }) {
  return (
    <div className="run-scene run-scene-stage flex-column" data-resting="">
      <RunPath facts={facts} beat={0} />
    </div>
  );
}
