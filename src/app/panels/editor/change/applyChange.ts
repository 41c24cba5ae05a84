import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import {
  editManifest,
  editsBetween,
  inOwnOrder,
} from '../../../../clients/kubectl/apply/editManifest.ts';
import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { forkTransport } from '../../../../clients/kubectl/client/forkTransport.ts';
import { session } from '../../../base/session/session.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, suggestEditor, useEditor } from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { applyActive, markApplied, useApplying } from '../apply/applying.ts';
import { appliedOf } from '../apply/applyManifest.ts';
import { deleteToReplace } from '../apply/deleteAtOnce.ts';
import { appliedWith } from '../files/projectFolder.ts';
import { storedObject } from '../text/showField.ts';
import { caughtUp, differsElsewhere, noteCaughtUp } from './catchUp.ts';
import { changeText } from './changeManifest.ts';
import { appliedNamespace, namespaceFor, objectIn } from './findObject.ts';
import { followUndo } from './followUndo.ts';
import { buildKustomizations, kustomizationOf, noteKustomization } from './kustomizations.ts';
import { otherErrors } from './otherErrors.ts';

/**
 * Returns the keys of the objects whose change is refused only for an immutable field. The text is
 * tried on a copy of the cluster, so the refusal is no part of the story.
 */
async function immutableIn(
  text: string,
  signal: AbortSignal,
  only: string,
): Promise<readonly string[]> {
  // A large cluster has no copy. Its refusal is shown, with the button that recreates the object.
  const fork = await session.order({ ask: 'fork' }).catch(reportFailure);
  if (!fork) return [];
  try {
    const transport = forkTransport({ ...fork, order: session.order.bind(session) }, signal);
    const namespace = namespaceFor(text, only);
    const { verdicts } = appliedOf(
      await applyText(text, transport, { namespace, signal, only }),
      text,
    );
    return verdicts.flatMap((v) => v.recreate?.object ?? []);
  } finally {
    void session.order({ ask: 'endFork', fork: fork.fork });
  }
}

/** The one object of a text that a fix changes. With `recreate` the field is known to be immutable. */
export interface FixTarget {
  readonly object: string;
  readonly recreate?: true;
  /** The user has been told which files go with the object. */
  readonly isLossNamed?: true;
  /** It is not deleted even if it cannot take the change. */
  readonly stays?: boolean;
}

/** Returns what a fix deletes first. An object with files stays, so that its refusal offers the button that names them. */
async function replacedBy(
  target: FixTarget,
  text: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { object: key, recreate, isLossNamed, stays } = target;
  if (stays) return [];
  const keys = recreate ? [key] : await immutableIn(text, signal, key);
  // A Pending claim may have been bound since its problem was shown.
  if (keys.length === 0 || (isLossNamed && !recreate)) return keys;
  return (await session.order({ ask: 'lostFiles', key })) ? [] : keys;
}

/**
 * Applies the active file, which a fix has just changed from `before` to `text`, or only the
 * `target`. A target that cannot take the change is deleted and created again. Resolves to whether
 * everything was accepted.
 */
export function applyChange(
  before: EditorFile,
  text: string,
  target?: FixTarget,
): Promise<boolean> {
  const sent = useApplying.getState().sent[before.id] ?? before.text;
  session.separate();
  followUndo(before, text);
  suggestEditor();
  if (!target) return applyActive();
  const { object } = target;
  const prepare = async (signal: AbortSignal): Promise<void> =>
    deleteToReplace(text, await replacedBy(target, text, signal), signal);
  const applied = applyActive(prepare, object, otherErrors(before, text, object));
  // Apply stays due for the user's edits of other objects.
  if (sent !== before.text && writtenObjects(text, namespaceFor(text)).size > 1)
    markApplied(before.id, sent);
  return applied;
}

/** Deletes an object of the active file, whose text is `text`, and applies the file again. */
export function recreateObject(text: string, object: string): Promise<boolean> {
  const prepare = (signal: AbortSignal): Promise<void> => deleteToReplace(text, [object], signal);
  const file = activeFile(useEditor.getState());
  const isSent = appliedWith(file, [file]).length > 0;
  if (isSent && namespaceFor(text, object) === namespaceFor(text)) return applyActive(prepare);
  // Apply would leave the file out or send it to the context's namespace, and the object would not come back.
  return applyActive(prepare, object, otherErrors(file, text, object));
}

/** Returns the object that a file's new text changes or makes readable, if there is exactly one. */
function repairedObject(file: EditorFile, text: string): FixTarget | undefined {
  const namespace = appliedNamespace(file);
  const old = writtenObjects(file.text, namespace);
  const changed = [...writtenObjects(text, namespace)].filter(
    ([key, { info }]) => !equalJson(info.object, old.get(key)?.info.object),
  );
  if (changed.length !== 1) return undefined;
  const object = changed[0]![0];
  const verdicts = useEditor.getState().verdicts[file.id] ?? [];
  // A rejected text has edits of the user's own, and only the user may delete the object for those.
  return { object, stays: !verdicts.some((one) => one.ok && one.object === object) };
}

/** Returns a file's corrected text with the cluster's changes to an object, if its Apply would revert some. */
async function withClusterChanges(file: EditorFile, text: string, key: string) {
  const stored = await storedObject(key);
  const [old, repaired] = [file.text, text].map((one) => objectIn(one, key)?.info.object);
  const edits = editsBetween(old, repaired, []);
  if (!stored || !old || !differsElsewhere(file, key, stored, edits)) return undefined;
  const current = caughtUp(file, key, stored, edits);
  if (!current) return undefined;
  const own = inOwnOrder(edits, old, objectIn(current, key)!.info.object);
  return own && editManifest(current, key, own, namespaceFor(current, key));
}

/** Corrects a text that may not have a readable object yet. If it was applied, the correction is too. */
export async function repairText(file: EditorFile, text: string): Promise<void> {
  changeText(file, text);
  if (!useEditor.getState().verdicts[file.id]) return;
  const kustomization = kustomizationOf(await buildKustomizations(), file);
  const target = repairedObject(file, text);
  const merged = target && (await withClusterChanges(file, text, target.object));
  if (activeFile(useEditor.getState()).text !== text) return;
  if (kustomization) noteKustomization(kustomization);
  else if (!merged) await applyChange(file, text, target);
  else if (await applyChange(file, changeText(file, merged).text, target)) noteCaughtUp();
}
