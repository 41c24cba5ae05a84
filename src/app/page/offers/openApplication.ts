import { useApplying } from '../../panels/editor/applying.ts';
import { linkSteps } from '../../base/link/address.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { showView, useView } from '../../base/stores/viewStore.ts';
import { isOffered } from './offers.ts';
import { quiet } from './onQuiet.ts';

function madeService({ id }: EditorFile): boolean {
  const verdicts = useEditor.getState().verdicts[id] ?? [];
  return verdicts.some((v) => v.verb === 'created' && v.object?.startsWith('Service/'));
}

function mayOpen(): boolean {
  const { details, presenting, view, inPlace } = useView.getState();
  const isLink = linkSteps(window.location).length > 0;
  const isOnMap = view === 'cluster' && !inPlace;
  return isOnMap && !details && !presenting && !isLink && !useLessonOpen.getState();
}

/** A story pauses while an image is pulled, and goes on after that. */
function isPulling(): boolean {
  return [...readCluster().pods.values()].some((p) => p.wait?.what === 'pull');
}

/**
 * Opens the view Application after the story of an Apply by hand, if that made a Service and the user
 * has not moved on. An offer opens it itself.
 */
export async function openApplicationAfter(
  file: EditorFile,
  isWanted: () => boolean,
): Promise<void> {
  const isCurrent = (): boolean =>
    isWanted() &&
    mayOpen() &&
    useApplying.getState().last === file &&
    !usePlayback.getState().undone;
  if (isOffered(file.text) || !isCurrent()) return;
  do await quiet();
  while (isCurrent() && madeService(file) && isPulling());
  const offers = useScene.getState().scene?.kind === 'offers';
  if (isCurrent() && madeService(file) && !offers) showView('application');
}
