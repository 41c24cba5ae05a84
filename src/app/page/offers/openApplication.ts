import { WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import { manifestObjects } from '../../../kubectl/manifest/manifestObjects.ts';
import type { ClusterView } from '../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { wasPasted } from '../../base/stores/pastedFiles.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { linkSteps } from '../../base/link/address.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { lastEdit, useEditor } from '../../base/stores/editorStore.ts';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { showView, useView } from '../../base/stores/viewStore.ts';
import { summarizeStart } from '../../views/application/summarizeStart.ts';
import { isOffered } from './offers.ts';
import { quiet } from './onQuiet.ts';
import { offerStory } from './skippedStory.ts';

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

/** The cluster's objects and the root of the story when Apply was pressed. */
interface Before extends Pick<ClusterView, 'objects'> {
  readonly root: number | undefined;
}

/** Returns whether a text adds a Service to the cluster, and whether it adds a workload. */
function additions(text: string, { objects }: Before): readonly boolean[] {
  const known = new Set(Object.values(objects).map((o) => keyOfRow(o.kind, o)));
  const rule = { namespace: namespaceOf(useContextOf.getState()), enforce: false };
  const kinds = manifestObjects(text, '', rule)
    .infos.filter((info) => !known.has(keyOfRow(info.kind.kind, info)))
    .map((info) => info.kind.kind);
  return [kinds.includes('Service'), kinds.some((kind) => WORKLOAD_RESOURCES.has(kind))];
}

/**
 * Lets a pasted application, or a part that was written beside the diagram, start there with one caption
 * in place of its story. Returns false for other files, at other paces, and where the user has asked for the steps.
 */
export function openPasted(file: EditorFile, before: Before): boolean {
  const { pace, view, inPlace } = useView.getState();
  const isInSight = view === 'application' && !inPlace && !useLessonOpen.getState();
  const plays = pace === 'story' && usePlayback.getState().playing;
  const isWrittenHere = isInSight && lastEdit.getState().file === file.id;
  if (
    !(wasPasted(file.id) || isWrittenHere) ||
    !plays ||
    !(isInSight || mayOpen()) ||
    isOffered(file.text)
  )
    return false;
  const adds = additions(file.text, before);
  if (isWrittenHere ? !adds.includes(true) : adds.includes(false)) return false;
  showView('application');
  summarizeStart('application:status.starting');
  offerStory(before.root);
  return true;
}
