import type { Election } from '../../../../protocol/failover.ts';
import { electionBeats } from './electionBeats.ts';
import { electionWords } from './electionWords.ts';
import { entry as hops } from './entry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The election in etcd that the action causes. */
export const entry = defineScene({
  ...hops,
  beats: (facts: Election) => electionBeats(facts).map((beat) => electionWords(facts, beat)),
  drawing: async () => (await import('./ElectionScene.tsx')).ElectionScene,
});

declare global {
  interface TextFiles {
    election: typeof import('./election.en.json');
  }
}
