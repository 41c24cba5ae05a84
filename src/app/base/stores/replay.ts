import { readCluster } from './clusterStore.ts';
import { director } from './Director.ts';
import { usePlayback } from './playback.ts';

/** The root of the story that is replayed. */
let replayed: number | undefined;

/** Plays the present story again, with all its steps. */
export function replayStory(): void {
  director.look(1, { resume: true });
  replayed = usePlayback.getState().story?.root;
}

/** Returns to the present before a command, which would otherwise cut off what the replay has not reached. */
export function leaveReplay(): void {
  const { past } = readCluster();
  const { story, playing } = usePlayback.getState();
  if (past?.inPast && story && story.root === replayed)
    director.seek(past.until, { resume: playing });
  replayed = undefined;
}
