import { useCluster } from './clusterStore.ts';
import { director } from './Director.ts';
import type { Beat } from './Scene.ts';
import { useView } from './viewStore.ts';

/**
 * Shows one caption in place of the story's hops, until the returned function is called, the user
 * presses Step, the view changes, or users begin to send requests.
 */
export function summarize(kind: string, beat: Beat): () => void {
  const release = director.captions.claim('summary', { kind, beats: [beat], onNext: end });
  const unsubscribe = useView.subscribe(({ view }, was) => view !== was.view && end());
  const stopWatching = useCluster.subscribe(({ load }, was) => load && !was.load && end());
  function end(): void {
    unsubscribe();
    stopWatching();
    release();
  }
  return end;
}
