import { create } from 'zustand';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { replayStory } from '../../base/stores/replay.ts';
import { showView } from '../../base/stores/viewStore.ts';

/** Whether one caption has replaced the story that the page has now. */
export const useStorySkipped = create<boolean>(() => false);

let stop: (() => void) | undefined;

function forget(): void {
  stop?.();
  useStorySkipped.setState(false, true);
}

/** Offers the story of the running Apply, until another story begins. `before` is the root of the last one. */
export function offerStory(before: number | undefined): void {
  forget();
  let root = usePlayback.getState().story?.root;
  useStorySkipped.setState(root !== before, true);
  stop = usePlayback.subscribe(({ story, undone }) => {
    if (story?.root === root && !undone) return;
    if (undone || (root !== before && !useApplying.getState().pending)) return forget();
    root = story?.root;
    useStorySkipped.setState(true, true);
  });
}

/** Plays the story from its first step, on the map of the cluster. */
export function playStory(): void {
  forget();
  showView('cluster');
  replayStory();
}
