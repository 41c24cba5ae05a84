import { TAKEOVER_SPAN_US } from '../../../../protocol/failover.ts';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { Hop, Story } from '../../../base/story/Hop.ts';
import { isTakeover } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';

const code = withTexts(['lease'], async () => (await import('./leaseScene.tsx')).leaseScene);

function sourceAt(at: number) {
  const read = async (order: SendOrder) => {
    const takeovers = await order({ ask: 'takeovers', at });
    return takeovers.length > 0 ? takeovers : undefined;
  };
  return sceneSource(code, read, { at });
}

/** Loads the scene of the takeover at a time. If the other Lease moves too, it is the scheduler's. */
export const loadLease = (at: number) => sourceAt(at).load();

/** Opens a takeover at its hop; a second one soon after it has no scene of its own. */
const cue = (hop: Hop, story: Story) => {
  const follows = (first: Hop, later: Hop): boolean =>
    isTakeover(first) && isTakeover(later) && later.at - first.at <= TAKEOVER_SPAN_US;
  const isFirst = story.hops.find((h) => follows(h, hop))?.n === hop.n;
  if (!isFirst) return undefined;
  return { ...sourceAt(hop.at), covers: (later: Hop) => follows(hop, later) };
};

export const lease = {
  code,
  cue,
  find: ({ at }) => (at === undefined ? undefined : sourceAt(at)),
} satisfies SceneEntry;

declare global {
  interface TextFiles {
    lease: typeof import('./lease.en.json');
  }
}
