import { writeBeats } from './writeBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { write } from './entry.ts';

/** The action's write to etcd. */
export const entry = sceneEntry(write, {
  texts: ['sketch', 'write'],
  read: (source) => readScene(write, source),
  beats: (facts) => sketchWords('write', writeBeats(facts)),
  drawing: async () => largeOf((await import('./writeScene.tsx')).writeScene),
});
