import { evenBeats } from './evenBeats.ts';
import { evenFor } from './evenFor.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** An odd and an even number of etcd members that lose the same machines. */
export const entry = sceneEntry({
  texts: ['even'],
  async read({ order }) {
    const { voters } = await order({ ask: 'controlPlane' });
    return order({ ask: 'losses', even: evenFor(voters + (voters % 2)) });
  },
  beats: evenBeats,
  drawing: async () => largeOf((await import('./evenScene.tsx')).evenScene),
});
