import type { Replication } from '../../../../protocol/scenes.ts';
import { writeBeats } from './writeBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { entry as hops } from './entry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The action's write to etcd. */
export const entry = defineScene({
  ...hops,
  beats: (facts: Replication) => sketchWords('write', writeBeats(facts)),
  drawing: async () => (await import('./WriteScene.tsx')).WriteScene,
});

declare global {
  interface TextFiles {
    write: typeof import('./write.en.json');
  }
}
