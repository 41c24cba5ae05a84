import i18next from 'i18next';
import type { StepOf } from '../../../../lessons/lecture/Lecture.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { loadTexts } from '../../../base/i18n/loadTexts.ts';
import { electionCue } from '../../../views/scenes/election/electionCue.ts';
import { loadEven } from '../../../views/scenes/even/loadEven.ts';
import { loadHowIn } from '../../../views/scenes/how/loadHow.ts';
import { leaseCue } from '../../../views/scenes/lease/leaseCue.ts';
import { scheduleCue } from '../../../views/scenes/schedule/scheduleCue.ts';
import { session } from '../../../base/session/session.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import type { Story } from '../../../base/story/Hop.ts';
import { PathPicture } from '../../../views/traffic/path/PathPicture.tsx';
import { beatsOf } from '../../../views/traffic/path/steps.ts';
import { useServices } from '../../../views/traffic/services/useServices.ts';
import { NO_TALLY, tallied } from '../../../views/traffic/path/tally.ts';

const CUES = { election: electionCue, lease: leaseCue, schedule: scheduleCue };

/** Returns the scene of the first request that a backend failed, or else of the last one. */
async function requestScene(requests: readonly RequestPath[]): Promise<Scene | undefined> {
  const failed = requests.findIndex((r) => !r.ok || r.dials.length > 1);
  const counted = failed < 0 ? requests : requests.slice(0, failed + 1);
  const request = counted.at(-1);
  if (!request) return undefined;
  await loadTexts(i18next.language, ['path']);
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

/** Loads a scene from the newest story or from a step's requests; undefined if they have none. */
export async function loadScene(
  kind: StepOf<'scene'>['scene'],
  story: Story | undefined,
  requests: readonly RequestPath[],
): Promise<Scene | undefined> {
  if (kind === 'even')
    return loadEven((await session.order({ ask: 'controlPlane' })).members.length);
  if (kind === 'request') return requestScene(requests);
  if (kind !== 'election' && kind !== 'lease' && kind !== 'schedule') return loadHowIn(kind, story);
  const cues = story?.hops.map((hop) => CUES[kind](hop, story));
  return cues?.find(Boolean)?.load();
}
