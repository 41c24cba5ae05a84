import { ELECTION_SPAN_US } from '../../../../protocol/failover.ts';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { CueOf, Scene } from '../../../base/stores/Scene.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { isElection } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { pageOrder } from '../SceneEntry.ts';

const code = withTexts(['election'], () => import('./electionScene.tsx'));

/** Loads the scene of the election that is under way at a time, or has just ended. */
export async function loadElection(at: number, order = pageOrder): Promise<Scene | undefined> {
  const [{ electionScene }, election] = await Promise.all([code(), order({ ask: 'election', at })]);
  return election && { ...electionScene(election), origin: { at } };
}

/** Opens an election at its first hop. */
const cue: CueOf = (hop, story) => {
  const follows = (first: Hop, later: Hop): boolean =>
    isElection(first) && isElection(later) && later.at - first.at <= ELECTION_SPAN_US;
  const isFirst = story.hops.find((h) => follows(h, hop))?.n === hop.n;
  if (!isFirst) return undefined;
  return { load: (order) => loadElection(hop.at, order), covers: (later) => follows(hop, later) };
};

export const election: SceneEntry = {
  code,
  cue,
  find: async ({ at }, order) => (at === undefined ? undefined : loadElection(at, order)),
};

declare global {
  interface TextFiles {
    election: typeof import('./election.en.json');
  }
}
