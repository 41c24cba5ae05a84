import type { Probing } from '../../../../protocol/scenes.ts';
import { probeBeats } from './probeBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { entry as hops } from './entry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The newest failures of a probe. */
export const entry = defineScene({
  ...hops,
  beats: (facts: Probing) => sketchWords('probe', probeBeats(facts)),
  drawing: async () => (await import('./ProbeScene.tsx')).ProbeScene,
});

declare global {
  interface TextFiles {
    probe: typeof import('./probe.en.json');
  }
}
