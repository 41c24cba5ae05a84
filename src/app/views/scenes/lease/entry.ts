import { TAKEOVER_SPAN_US } from '../../../../protocol/failover.ts';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { CueOf, Scene } from '../../../base/stores/Scene.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { isTakeover } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { pageOrder } from '../SceneEntry.ts';

const code = withTexts(['lease'], () => import('./leaseScene.tsx'));

/** Loads the scene of the takeover at a time. If the other Lease moves too, it is the scheduler's. */
export async function loadLease(at: number, order = pageOrder): Promise<Scene | undefined> {
  const [{ leaseScene }, [takeover, other]] = await Promise.all([
    code(),
    order({ ask: 'takeovers', at }),
  ]);
  return takeover && { ...leaseScene(takeover, other), origin: { at } };
}

/** Opens a takeover at its hop; a second one soon after it has no scene of its own. */
const cue: CueOf = (hop, story) => {
  const follows = (first: Hop, later: Hop): boolean =>
    isTakeover(first) && isTakeover(later) && later.at - first.at <= TAKEOVER_SPAN_US;
  const isFirst = story.hops.find((h) => follows(h, hop))?.n === hop.n;
  if (!isFirst) return undefined;
  return { load: (order) => loadLease(hop.at, order), covers: (later) => follows(hop, later) };
};

export const lease: SceneEntry = {
  code,
  cue,
  find: async ({ at }, order) => (at === undefined ? undefined : loadLease(at, order)),
};

declare global {
  interface TextFiles {
    lease: typeof import('./lease.en.json');
  }
}
