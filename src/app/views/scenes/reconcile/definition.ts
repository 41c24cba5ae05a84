import type { Reconciliation } from '../../../../protocol/scenes.ts';
import { reconcileBeats } from './reconcileBeats.ts';
import { sketchWords } from '../stage/SketchBeat.ts';
import { entry as hops } from './entry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The controller that creates or replaces Pods after the action. */
export const entry = defineScene({
  ...hops,
  beats: (facts: Reconciliation) => sketchWords('reconcile', reconcileBeats(facts)),
  drawing: async () => (await import('./ReconcileScene.tsx')).ReconcileScene,
});

declare global {
  interface TextFiles {
    reconcile: typeof import('./reconcile.en.json');
  }
}
