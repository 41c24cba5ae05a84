import { pageClock } from '../../base/kit/pageClock.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';

/** The clock jumps by a second, and the page then has some time to draw. */
const JUMP_US = 1e6;
const DRAW_MS = 100;
/** Controllers have created their Pods after the first time. Nothing after the second is skipped, µs. */
const CREATED_US = 3e6;
const SKIPPED_MAX_US = 90e6;

/** Returns whether a Pod is on its way to running. */
export const isStarting = (): boolean =>
  [...readCluster().pods.values()].some(
    (pod) => pod.class === 'progress' || (pod.class === 'waiting' && pod.node !== ''),
  );

/** Runs the clock ahead after the Apply of a file, until its Pods have started or the user does something else. */
export async function skipToResult(file: EditorFile): Promise<void> {
  const { epoch } = readCluster();
  const isWanted = (): boolean =>
    useApplying.getState().last === file &&
    readCluster().epoch === epoch &&
    usePlayback.getState().playing &&
    useView.getState().pace === 'story' &&
    useScene.getState().owner === 'summary';
  let applied = readTime().now;
  while (isWanted()) {
    const { now } = readTime();
    if (useApplying.getState().pending) applied = now;
    else if (now - applied > (isStarting() ? SKIPPED_MAX_US : CREATED_US)) return;
    else await session.order({ ask: 'advance', us: JUMP_US });
    await new Promise<void>((resolve) => pageClock.after(DRAW_MS, resolve));
  }
}
