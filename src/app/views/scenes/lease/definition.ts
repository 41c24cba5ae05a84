import type { Takeover } from '../../../../protocol/failover.ts';
import { leaseBeats, leaseWords } from './leaseBeats.ts';
import { entry as hops } from './entry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The takeover of a Lease that the action causes. Its last caption names the result of the other Lease. */
export const entry = defineScene({
  ...hops,
  beats: ([first, other]: readonly Takeover[]) =>
    leaseBeats(first!).map((beat) => leaseWords(first!, beat, other)),
  drawing: async () => (await import('./LeaseScene.tsx')).LeaseScene,
});

declare global {
  interface TextFiles {
    lease: typeof import('./lease.en.json');
  }
}
