import { ELECTION_SPAN_US } from '../../../../protocol/failover.ts';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { Hop, Story } from '../../../base/story/Hop.ts';
import { isElection } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(
  ['election'],
  async () => (await import('./electionScene.tsx')).electionScene,
);

const sourceAt = (at: number) =>
  sceneSource(code, (order) => order({ ask: 'election', at }), { at });

/** Loads the scene of the election that is under way at a time, or has just ended. */
export const loadElection = (at: number) => sourceAt(at).load();

/** Opens an election at its first hop. */
const cue = (hop: Hop, story: Story) => {
  const follows = (first: Hop, later: Hop): boolean =>
    isElection(first) && isElection(later) && later.at - first.at <= ELECTION_SPAN_US;
  const isFirst = story.hops.find((h) => follows(h, hop))?.n === hop.n;
  if (!isFirst) return undefined;
  return { ...sourceAt(hop.at), covers: (later: Hop) => follows(hop, later) };
};

export const election = {
  code,
  cue,
  find: ({ at }) => (at === undefined ? undefined : sourceAt(at)),
} satisfies SceneEntry;

declare global {
  interface TextFiles {
    election: typeof import('./election.en.json');
  }
}
