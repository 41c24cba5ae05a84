import { gatesBeats } from './gatesBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { meetsGates } from '../sceneHops.ts';
import { findHop } from '../../../base/picture/readAction.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** The action's request in the API server. */
export const entry = sceneEntry({
  texts: ['sketch', 'gates'],
  async read(source) {
    const hop = await findHop(source, meetsGates);
    return hop && source.order({ ask: 'passage', row: hop.row });
  },
  beats: (facts) => sketchWords('gates', gatesBeats(facts)),
  values: ({ code }) => ({ code }),
  drawing: async () => largeOf((await import('./gatesScene.tsx')).gatesScene),
});
