import { evenBeats } from './evenBeats.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { even } from './entry.ts';

/** An odd and an even number of etcd members that lose the same machines. */
export const entry = sceneEntry(even, {
  texts: ['even'],
  read: (source) => readScene(even, source),
  beats: evenBeats,
  drawing: async () => largeOf((await import('./evenScene.tsx')).evenScene),
});
