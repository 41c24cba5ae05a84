import { reconcileBeats } from './reconcileBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { reconcile } from './entry.ts';

/** The controller that creates or replaces Pods after the action. */
export const entry = sceneEntry(reconcile, {
  texts: ['sketch', 'reconcile'],
  read: (source) => readScene(reconcile, source),
  beats: (facts) => sketchWords('reconcile', reconcileBeats(facts)),
  drawing: async () => largeOf((await import('./reconcileScene.tsx')).reconcileScene),
});
