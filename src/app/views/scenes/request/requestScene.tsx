import type { Scene } from '../../../base/stores/Scene.ts';
import { PathPicture } from '../../traffic/path/PathPicture.tsx';
import type { readRequest } from './readRequest.ts';

/** Returns the scene of a request. */
export function requestScene(facts: NonNullable<Awaited<ReturnType<typeof readRequest>>>): Scene {
  const { request, tally, count, later, beats } = facts;
  return {
    kind: 'path',
    beats,
    Large: function RequestSlide({ beat }) {
      return (
        <PathPicture
          size="slide"
          setting={request.setting}
          {...{ request, tally, beat, count, later }}
        />
      );
    },
  };
}
