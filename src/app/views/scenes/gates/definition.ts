import { gatesBeats } from './gatesBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { gates } from './entry.ts';

/** The action's request in the API server. */
export const entry = sceneEntry(gates, {
  texts: ['sketch', 'gates'],
  read: (source) => readScene(gates, source),
  beats: (facts) => sketchWords('gates', gatesBeats(facts)),
  values: ({ code }) => ({ code }),
  drawing: async () => largeOf((await import('./gatesScene.tsx')).gatesScene),
});
