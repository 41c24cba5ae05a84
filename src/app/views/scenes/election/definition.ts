import { electionBeats } from './electionBeats.ts';
import { electionWords } from './electionWords.ts';
import { isElection } from '../sceneHops.ts';
import { findHop } from '../../../base/picture/readAction.ts';
import { largeOf, sceneEntry } from '../sceneDefinition.ts';

/** The election in etcd that the action causes. */
export const entry = sceneEntry({
  texts: ['election'],
  async read(source) {
    const hop = await findHop(source, isElection);
    return hop && source.order({ ask: 'election', at: hop.at });
  },
  beats: (election) => electionBeats(election).map((beat) => electionWords(election, beat)),
  drawing: async () => largeOf((await import('./electionScene.tsx')).electionScene),
});
