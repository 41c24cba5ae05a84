import type { RequestPath } from '../../../../protocol/requestPath.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { PathPicture } from '../../traffic/path/PathPicture.tsx';
import { viewBeats } from '../../traffic/path/viewBeats.ts';
import { NO_TALLY, seriesOf, tallied } from '../../traffic/path/tally.ts';
import type { PathChoice } from '../SceneEntry.ts';
import { session } from '../../../base/session/session.ts';

/** Returns the requests up to the first that a backend failed. */
function untilFailure(requests: readonly RequestPath[]): readonly RequestPath[] {
  const failed = requests.findIndex((r) => !r.ok || r.dials.length > 1);
  return failed < 0 ? requests : requests.slice(0, failed + 1);
}

/** Returns the newest requests that the Traffic view counts together. */
function newestSeries(requests: readonly RequestPath[]): readonly RequestPath[] {
  const series = requests.map(({ setting }) => seriesOf(setting));
  return requests.slice(series.findLastIndex((one) => one !== series.at(-1)) + 1);
}

/** Returns the scene of a request: by default the first that a backend failed, or else the last one. */
export async function requestScene(
  requests: readonly RequestPath[],
  { asInView, services = 1, later = false, tally: size = Infinity }: PathChoice = {},
): Promise<Scene | undefined> {
  const counted = (asInView ? newestSeries(requests) : untilFailure(requests)).slice(-size);
  const request = counted.at(-1);
  if (!request) return undefined;
  const tally = counted.reduce(tallied, NO_TALLY);
  const own = (await session.order({ ask: 'scene', kinds: ['Service'] })).objects.length;
  const count = { services: Math.max(own, services), own };
  const beats = viewBeats(request, later, count);
  return {
    kind: 'path',
    beats: beats.filter(({ name }) => asInView || name !== 'path:step.rest'),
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
