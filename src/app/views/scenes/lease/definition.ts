import { leaseBeats, leaseWords } from './leaseBeats.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { lease } from './entry.ts';

/** The takeover of a Lease that the action causes. */
export const entry = sceneEntry(lease, {
  texts: ['lease'],
  read: (source) => readScene(lease, source),
  beats: ([first, other]) => leaseBeats(first!).map((beat) => leaseWords(first!, beat, other)),
  drawing: async () => largeOf((await import('./leaseScene.tsx')).leaseScene),
});
