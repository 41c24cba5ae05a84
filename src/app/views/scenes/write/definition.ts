import { writeBeats } from './writeBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { isWrite } from '../sceneHops.ts';
import { findHop } from '../../../base/picture/readAction.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** The action's write to etcd. */
export const entry = sceneEntry({
  texts: ['sketch', 'write'],
  async read(source) {
    const hop = await findHop(source, isWrite);
    return hop && source.order({ ask: 'replication', row: hop.row });
  },
  beats: (facts) => sketchWords('write', writeBeats(facts)),
  drawing: async () => largeOf((await import('./writeScene.tsx')).writeScene),
});
