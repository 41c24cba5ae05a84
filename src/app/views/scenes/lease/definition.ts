import type { Takeover } from '../../../../protocol/failover.ts';
import { leaseBeats, leaseWords } from './leaseBeats.ts';
import { isTakeover } from '../sceneHops.ts';
import { findHop } from '../../../base/picture/readAction.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** The takeover of a Lease that the action causes. */
export const entry = sceneEntry({
  texts: ['lease'],
  async read(source) {
    const hop = await findHop(source, isTakeover);
    const takeovers = hop && (await source.order({ ask: 'takeovers', at: hop.at }));
    return takeovers?.length ? takeovers : undefined;
  },
  beats: ([first, other]) => leaseBeats(first!).map((beat) => leaseWords(first!, beat, other)),
  async drawing() {
    const { leaseScene } = await import('./leaseScene.tsx');
    return largeOf(([first, other]: readonly Takeover[]) => leaseScene(first!, other));
  },
});
