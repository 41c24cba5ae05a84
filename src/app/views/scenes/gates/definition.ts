import type { Passage } from '../../../../protocol/scenes.ts';
import { gatesBeats } from './gatesBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { entry as hops } from './entry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The action's request in the API server. */
export const entry = defineScene({
  ...hops,
  beats: (facts: Passage) => sketchWords('gates', gatesBeats(facts)),
  values: ({ code }) => ({ code }),
  drawing: async () => (await import('./GatesScene.tsx')).GatesScene,
});

declare global {
  interface TextFiles {
    gates: typeof import('./gates.en.json');
  }
}
