import { evenBeats } from './evenBeats.ts';
import { evenSource } from './evenSource.ts';
import { defineScene } from '../sceneDefinition.ts';

/** An odd and an even number of etcd members that lose the same machines. */
export const entry = defineScene({
  find: () => evenSource,
  beats: evenBeats,
  drawing: async () => (await import('./EvenScene.tsx')).EvenScene,
});

declare global {
  interface TextFiles {
    even: typeof import('./even.en.json');
  }
}
