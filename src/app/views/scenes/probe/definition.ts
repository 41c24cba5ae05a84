import { probeBeats } from './probeBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { probe } from './entry.ts';

/** The newest failures of a probe. */
export const entry = sceneEntry(probe, {
  texts: ['sketch', 'probe'],
  read: (source) => readScene(probe, source),
  beats: (facts) => sketchWords('probe', probeBeats(facts)),
  drawing: async () => largeOf((await import('./probeScene.tsx')).probeScene),
});
