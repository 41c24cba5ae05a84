import { session } from '../../../base/session/session.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { LEG_PICTURES } from '../../traffic/legs/legPictures.ts';
import { hasPicture } from '../../traffic/legs/legStates.ts';
import type { Happened } from '../SceneEntry.ts';

/** Returns the scene of one leg, for an action's last request that has it. */
export async function legScene(
  leg: keyof typeof LEG_PICTURES,
  { story }: Happened,
): Promise<Scene | undefined> {
  const requests = story && (await session.order({ ask: 'wholeRequests', root: story.root }));
  const request = requests?.findLast((one) => hasPicture(one, leg));
  if (!request) return undefined;
  const { Picture, beatsOf } = LEG_PICTURES[leg];
  return {
    kind: 'path',
    beats: beatsOf(request),
    Large: function LegSlide({ beat }) {
      return <Picture {...{ request, beat }} />;
    },
  };
}
