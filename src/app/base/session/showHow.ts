import type { Ruling } from '../../../protocol/effects.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { director } from '../stores/Director.ts';
import { handedIn } from './handedIn.ts';

/** Returns the function that opens the scene of a decision, if there is one that can be replayed. */
export function showHow({ rule, subject, outcome, action }: Ruling): (() => void) | undefined {
  const { past, large } = readCluster();
  if (!past || large) return undefined;
  if (subject.attempt === 'schedule') {
    const key = parseKey(subject.key).fullName;
    return () => director.scenes.open(() => handedIn().loadScheduling({ key }));
  }
  if (subject.attempt === 'run' || subject.attempt === 'request' || rule === 'selector')
    return undefined;
  // The scene is that of the newest action's first refusal, or else of its first request.
  const isFound = action > 0 && (outcome === 'refused' || subject.key === subject.workload);
  if (!isFound) return undefined;
  return () => director.scenes.open(() => handedIn().recallScene('gates', {}));
}
