import { readCluster } from './clusterStore.ts';
import { director } from './Director.ts';
import { usePlayback } from './playback.ts';

/** The story that is replayed, if it is that of a file with several objects. */
let fileStory: number | undefined;

/** Plays the present story again, with all its steps. */
export function replayStory(): void {
  const { story } = usePlayback.getState();
  director.look(1, { resume: true });
  fileStory = story?.hops.some(({ params }) => params['further']) ? story.root : undefined;
}

/** Returns to the present before a command, whose branch would lack the file's later objects. */
export function leaveReplay(): void {
  const { past } = readCluster();
  const { story, playing } = usePlayback.getState();
  if (past?.inPast && story && story.root === fileStory)
    director.seek(past.until, { resume: playing });
  fileStory = undefined;
}
