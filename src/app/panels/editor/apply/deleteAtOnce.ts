import { infoKey } from '../../../../engine/kubectl/apply/applyRequests.ts';
import { Client } from '../../../../clients/kubectl/client/Client.ts';
import { hasReason } from '../../../../engine/kubectl/errors.ts';
import { manifestObjects } from '../../../../clients/kubectl/manifest/manifestObjects.ts';
import { sessionTransport } from '../../../base/session/transport.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { namespaceFlag, namespaceFor } from '../change/findObject.ts';
import { awaitDeletion, stopApplying } from './applying.ts';
import { noteCommand } from './commandNote.ts';
import { replaceCommand } from './replaceCommand.ts';
import { untilLeft } from './untilLeft.ts';

/** Interval at which an object with finalizers is looked up, µs. */
const POLL_US = 200_000;

function objectsIn(text: string, [key]: readonly string[]) {
  const rule = { namespace: namespaceFor(text, key), enforce: false };
  return manifestObjects(text, 'STDIN', rule).infos;
}

/**
 * The first half of `kubectl replace --force --grace-period=0`: deletes those objects of a manifest
 * that have one of the keys, and waits until they are gone. Rejects when a deletion is refused.
 * `onHeld` gets the key of an object that is still there after the first interval.
 */
export async function deleteAtOnce(
  text: string,
  keys: readonly string[],
  signal: AbortSignal,
  onHeld?: (key: string) => void,
): Promise<void> {
  const transport = untilLeft(sessionTransport({ run: false, hurry: true }), signal);
  const client = new Client(transport, () => undefined, signal);
  const options = { propagationPolicy: 'Background', gracePeriodSeconds: 0 };
  for (const info of objectsIn(text, keys)) {
    if (!keys.includes(infoKey(info))) continue;
    try {
      await client.delete(info.kind, info, options, {});
      for (let polls = 0; await client.get(info.kind, info.namespace, info.name); polls++) {
        if (polls === 1) onHeld?.(infoKey(info));
        await transport.sleep(POLL_US, signal);
      }
    } catch (error) {
      if (!hasReason(error, 'NotFound')) throw error;
    }
  }
}

/** Deletes objects of the active file so that Apply creates them again, and explains that. */
export async function deleteToReplace(
  text: string,
  keys: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  if (keys.length === 0) return;
  const { id, name } = activeFile(useEditor.getState());
  const why = keys.every((key) => key.startsWith('Pod/'))
    ? 'changeNotes:replace.pod'
    : 'editor:replace';
  const all = objectsIn(text, keys).map(infoKey);
  const command = replaceCommand(name, keys, all) + namespaceFlag(text, keys[0]);
  noteCommand(command, why);
  let wasHeld = false;
  const onHeld = (key: string): void => {
    wasHeld = true;
    if (key.startsWith('PersistentVolumeClaim/')) noteCommand('', 'changeNotes:replace.claim', id);
    awaitDeletion(key);
  };
  // In another cluster the object would count as deleted, and the file would be applied there.
  // Before the wait, a new epoch only means that this Apply has ended a replay.
  const unsubscribe = useCluster.subscribe(({ epoch }, was) => {
    if (wasHeld && epoch !== was.epoch) stopApplying();
  });
  try {
    await deleteAtOnce(text, keys, signal, onHeld);
    if (wasHeld) noteCommand(command, why, id);
  } finally {
    unsubscribe();
    awaitDeletion('');
    if (wasHeld && signal.aborted) noteCommand('', 'changeNotes:replace.stopped', id);
  }
}
