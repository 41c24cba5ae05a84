import { probeBeats } from './probeBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** The newest failures of a probe. */
export const entry = sceneEntry({
  texts: ['sketch', 'probe'],
  read: ({ order, picture: { select } }) =>
    order({ ask: 'probing', ...(select && { event: `${parseKey(select).fullName}.` }) }),
  beats: (facts) => sketchWords('probe', probeBeats(facts)),
  drawing: async () => largeOf((await import('./probeScene.tsx')).probeScene),
});
