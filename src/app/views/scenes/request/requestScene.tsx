import type { RequestPath } from '../../../../protocol/requestPath.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { PathPicture } from '../../traffic/path/PathPicture.tsx';
import { beatsOf } from '../../traffic/path/steps.ts';
import { NO_TALLY, tallied } from '../../traffic/path/tally.ts';
import { useServices } from '../../traffic/services/useServices.ts';

/** Returns the scene of the first request that a backend failed, or else of the last one. */
export function requestScene(requests: readonly RequestPath[]): Scene | undefined {
  const failed = requests.findIndex((r) => !r.ok || r.dials.length > 1);
  const counted = failed < 0 ? requests : requests.slice(0, failed + 1);
  const request = counted.at(-1);
  if (!request) return undefined;
  const tally = counted.reduce(tallied, NO_TALLY);
  return {
    kind: 'path',
    beats: beatsOf(request),
    Large: function RequestSlide({ beat }) {
      const { own } = useServices();
      const count = { services: own, own };
      return (
        <PathPicture size="slide" setting={request.setting} {...{ request, tally, beat, count }} />
      );
    },
  };
}
