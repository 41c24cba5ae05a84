import { useCluster } from '../../base/stores/clusterStore.ts';
import { hasCommands } from '../../base/stores/hasCommands.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Returns whether controls for the past are shown: with Details, or after the first command. */
export function useBegun(): boolean {
  const details = useView((s) => s.details);
  const commanded = useCluster(hasCommands);
  const hasStory = usePlayback((p) => p.story !== undefined);
  return details || commanded || hasStory;
}
