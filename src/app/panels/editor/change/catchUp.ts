import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { clusterEdits } from '../../../../clients/kubectl/apply/clusterEdits.ts';
import { editManifest, editsBetween } from '../../../../clients/kubectl/apply/editManifest.ts';
import { EDIT_HEADER, editable } from '../../../../engine/kubectl/apply/editableText.ts';
import type { FieldEdit } from '../../../../protocol/problems.ts';
import { type EditorFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useApplying } from '../apply/applying.ts';
import { noteCommand, useCommandNote } from '../apply/commandNote.ts';
import { isAppliedAs, namespaceFor, objectIn } from './findObject.ts';

/** Returns whether a file's object was generated from the cluster. Its Apply also removes what it lacks. */
export function isCopy({ text }: EditorFile, key: string): boolean {
  return objectIn(text, key)!.doc.text.startsWith(EDIT_HEADER);
}

/** Returns the edits after which an Apply of a file's object would change nothing. */
function driftOf(file: EditorFile, key: string, stored: KubeObject): readonly FieldEdit[] {
  const { info } = objectIn(file.text, key)!;
  if (isCopy(file, key)) return editsBetween(info.object, editable(stored), []);
  return clusterEdits(info, stored);
}

/** Returns whether a file's object differs from the cluster in a field that `edits` leave alone. */
export function differsElsewhere(
  file: EditorFile,
  key: string,
  stored: KubeObject,
  edits: readonly FieldEdit[],
): boolean {
  return driftOf(file, key, stored).some(
    ({ path }) =>
      path.at(-1) !== 'deployment.kubernetes.io/revision' &&
      !edits.some((edit) => edit.path.every((step, i) => step === path[i])),
  );
}

/**
 * Returns a file's text with what has changed in the cluster since its object was applied, so that
 * applying `edits` reverts nothing. Returns undefined if a difference may be an unapplied edit.
 */
export function caughtUp(
  file: EditorFile,
  key: string,
  stored: KubeObject,
  edits: readonly FieldEdit[],
): string | undefined {
  const { id, text } = file;
  const drift = driftOf(file, key, stored);
  if (drift.length === 0) return text;
  const isAccepted =
    useApplying.getState().sent[id] === text &&
    !useEditor.getState().verdicts[id]?.some(({ rejected }) => rejected === key);
  const isBehind = isCopy(file, key)
    ? isAccepted || !differsElsewhere(file, key, stored, edits)
    : isAppliedAs(objectIn(text, key)!, stored);
  return isBehind ? editManifest(text, key, drift, namespaceFor(text, key)) : undefined;
}

/** Says why more lines have changed. The note that an object was created again matters more. */
export function noteCaughtUp(): void {
  if (!useCommandNote.getState()) noteCommand('', 'changeNotes:caughtUp');
}
