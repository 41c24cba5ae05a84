import type { RequestPath } from '../../../../protocol/requestPath.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { PathPicture } from '../../traffic/path/PathPicture.tsx';
import { readRequest } from './readRequest.ts';
import type { PathChoice } from '../SceneEntry.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';

/** Returns the scene of one of these requests. */
export async function requestScene(
  order: SendOrder,
  requests: readonly RequestPath[],
  choice?: PathChoice,
): Promise<Scene | undefined> {
  const facts = await readRequest(order, requests, choice);
  if (!facts) return undefined;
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
