import { electionBeats } from './electionBeats.ts';
import { electionWords } from './electionWords.ts';
import { largeOf, readScene, sceneEntry } from '../sceneDefinition.ts';
import { election } from './entry.ts';

/** The election in etcd that the action causes. */
export const entry = sceneEntry(election, {
  texts: ['election'],
  read: (source) => readScene(election, source),
  beats: (facts) => electionBeats(facts).map((beat) => electionWords(facts, beat)),
  drawing: async () => largeOf((await import('./electionScene.tsx')).electionScene),
});
