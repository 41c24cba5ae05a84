import { templateOf, WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { wasPasted } from '../../base/stores/pastedFiles.ts';
import { summarize } from '../../base/stores/summarize.ts';
import { maySkip } from '../../base/stores/ToldSteps.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { particularHop } from '../../panels/editor/apply/particularHop.ts';
import { isLargeApply } from '../../base/session/largeApply.ts';
import { objectsIn } from '../../panels/editor/apply/storyOfApply.ts';
import { linkSteps } from '../../base/link/address.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { lastEdit, useEditor } from '../../base/stores/editorStore.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { currentBeat, useScene } from '../../base/stores/sceneStore.ts';
import { showView, useView } from '../../base/stores/viewStore.ts';
import { summarizeStart } from '../../views/application/summarizeStart.ts';
import { isOffered } from './offers.ts';
import { quiet } from './onQuiet.ts';
import { offerStory } from './skippedStory.ts';
import { skipToResult } from './skipToResult.ts';

function madeService({ id }: EditorFile): boolean {
  const verdicts = useEditor.getState().verdicts[id] ?? [];
  return verdicts.some((v) => v.verb === 'created' && v.object?.startsWith('Service/'));
}

function mayOpen(): boolean {
  const { details, presenting, view, inPlace } = useView.getState();
  const isLink = linkSteps(window.location).length > 0;
  const isOnMap = view === 'cluster' && !inPlace;
  return isOnMap && !details && !presenting && !isLink && !isOpen('lesson');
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

/** The cluster and the root of the story when Apply was pressed. */
interface Before {
  readonly cluster: ClusterView;
  readonly root: number | undefined;
}

/** Gives a large file one caption in the view that is open. */
function summarizeHere(file: EditorFile, count: number): void {
  const caption = 'offers:atOnce';
  const beat = { name: caption, caption, params: { count }, ms: 0, result: 'waiting' } as const;
  const remove = summarize('apply', beat);
  void skipToResult(file).catch(reportFailure).finally(remove);
}

/**
 * Replaces the story of a pasted application, of a part that was written beside the diagram, or of a large
 * file by one caption. Returns whether that is in the view Application. A small file with a scheduling rule
 * keeps its story on the map, and so does any file at other paces, or where the user has asked for the steps.
 */
export function openPasted(file: EditorFile, { cluster, root }: Before): boolean {
  const { pace, view, inPlace } = useView.getState();
  const isInSight = view === 'application' && !inPlace && !isOpen('lesson');
  if (pace !== 'story' || !usePlayback.getState().playing || isOffered(file.text)) return false;
  if (!isInSight && !maySkip()) return false;
  const { count, added } = objectsIn(file.text, cluster);
  const addsService = added.some(({ kind }) => kind.kind === 'Service');
  const addsWorkload = added.some(({ kind }) => WORKLOAD_RESOURCES.has(kind.kind));
  const isLarge = isLargeApply(count) && added.some(({ object }) => templateOf(object));
  const isWrittenHere = isInSight && lastEdit.getState().file === file.id;
  const isApplication = addsService && addsWorkload && (isLarge || wasPasted(file.id));
  const opens = isInSight
    ? isLarge || isApplication || (isWrittenHere && (addsService || addsWorkload))
    : isApplication && mayOpen() && (isLarge || !particularHop(added, cluster));
  if (opens) {
    showView('application');
    // The button that runs the shop has shown a caption of its own.
    if (currentBeat(useScene.getState())?.caption !== 'application:empty.starting') {
      summarizeStart('application:status.starting');
      offerStory(root);
    }
    if (isLarge) skipToResult(file).catch(reportFailure);
  } else if (isLarge) summarizeHere(file, count);
  return opens;
}
