import { reconcileBeats } from './reconcileBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { reconciliationOf } from '../sceneHops.ts';
import { readHops } from '../../../base/picture/readAction.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** The controller that creates or replaces Pods after the action. */
export const entry = sceneEntry({
  texts: ['sketch', 'reconcile'],
  async read(source) {
    const hops = await readHops(source);
    const question = hops.map((hop) => reconciliationOf(hop, hops, () => true)).find(Boolean);
    return question && source.order(question);
  },
  beats: (facts) => sketchWords('reconcile', reconcileBeats(facts)),
  drawing: async () => largeOf((await import('./reconcileScene.tsx')).reconcileScene),
});
