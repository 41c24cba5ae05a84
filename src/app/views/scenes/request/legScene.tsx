import { session } from '../../../base/session/session.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { LEG_PICTURES } from '../../traffic/legs/legPictures.ts';
import { hasPicture } from '../../traffic/legs/legStates.ts';

/** The newest command is looked for among this many packets. */
const PACKETS_MAX = 500;

/** Returns the scene of one leg, for the newest command's last request that has it. */
export async function legScene(leg: keyof typeof LEG_PICTURES): Promise<Scene | undefined> {
  // A request whose packets are all lost has no story, so the trace is read.
  const rows = await session.order({ ask: 'trace', kinds: ['packet', 'lost'], limit: PACKETS_MAX });
  const root = Math.max(0, ...rows.map((row) => row.root));
  const requests = await session.order({ ask: 'wholeRequests', root });
  const request = requests.findLast((one) => hasPicture(one, leg));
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
